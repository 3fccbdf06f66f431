package dev.rensa.explorer.api.view;

import dev.rensa.explorer.lab.OrderReport;
import java.util.List;

/** The result of a command. */
public record OrdersInfo(boolean done, List<OrderReport> orders, List<String> bridges) {

    public static OrdersInfo of(List<OrderReport> orders, List<String> bridges) {
        return new OrdersInfo(orders.stream().allMatch(OrderReport::done), orders, bridges);
    }
}
