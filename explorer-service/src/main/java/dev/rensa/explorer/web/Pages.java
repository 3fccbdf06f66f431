package dev.rensa.explorer.web;

import dev.rensa.explorer.api.view.AccountAssetsInfo;
import dev.rensa.explorer.api.view.AccountEntries;
import dev.rensa.explorer.api.view.AccountInfo;
import dev.rensa.explorer.api.view.AccountStatementInfo;
import dev.rensa.explorer.api.view.AgreementInfo;
import dev.rensa.explorer.api.view.AssetInfo;
import dev.rensa.explorer.api.view.BalancesInfo;
import dev.rensa.explorer.api.view.BlockInfo;
import dev.rensa.explorer.api.view.FinalityInfo;
import dev.rensa.explorer.api.view.HoldInfo;
import dev.rensa.explorer.api.view.JointSigners;
import dev.rensa.explorer.api.view.LabInfo;
import dev.rensa.explorer.api.view.ReorganisationInfo;
import dev.rensa.explorer.api.view.SearchInfo;
import dev.rensa.explorer.api.view.SeriesInfo;
import dev.rensa.explorer.api.view.StatsInfo;
import dev.rensa.explorer.api.view.StatusInfo;
import dev.rensa.explorer.api.view.TransactionInfo;
import dev.rensa.explorer.api.view.TransactionTrace;
import dev.rensa.explorer.api.view.ValidatorsInfo;
import dev.rensa.explorer.lab.StoryView;
import dev.rensa.explorer.traffic.SampleTraffic;
import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.api.asset.StatementView;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The pages and what each shows; the templates of these names are checked against it in the build. */
@CheckedTemplate(basePath = "")
final class Pages {

    private Pages() {}

    static native TemplateInstance network(
            StatusInfo status,
            AgreementInfo agreement,
            NodeMap map,
            @Nullable StatsInfo stats,
            @Nullable Long latency,
            ChainPicture picture,
            SampleTraffic.TrafficInfo traffic,
            List<TransactionInfo> transactions,
            Ages age);

    static native TemplateInstance tree(
            AgreementInfo agreement,
            ChainPicture picture,
            ReorganisationInfo.ReorganisationPage reorganisations,
            Ages age);

    static native TemplateInstance mempool(NextBlock next, FeesView fees, Ages age);

    static native TemplateInstance miners(int count, int counted, List<StatsInfo.MinerInfo> miners, Ages age);

    static native TemplateInstance charts(int count, StatsInfo stats, SeriesInfo series, Ages age);

    static native TemplateInstance blocks(List<BlockInfo> blocks, long newer, long older, Ages age);

    static native TemplateInstance block(
            BlockInfo block,
            List<TransactionInfo> transactions,
            @Nullable Integer previousStart,
            @Nullable Integer nextStart,
            boolean hasNext,
            @Nullable FinalityInfo finality,
            Ages age);

    static native TemplateInstance transaction(
            TransactionTrace trace,
            @Nullable TransactionInfo transaction,
            @Nullable String holdState,
            @Nullable ChainPicture picture,
            Ages age);

    static native TemplateInstance account(
            AccountInfo account,
            @Nullable JointSigners joint,
            BalancesInfo balances,
            List<TransactionInfo> pending,
            AccountEntries history,
            boolean paged,
            @Nullable AccountAssetsInfo held,
            HoldInfo.AccountHoldsInfo outgoing,
            HoldInfo.AccountHoldsInfo incoming,
            List<String> symbols,
            ChoiceForm form,
            Ages age);

    static native TemplateInstance statement(
            String address,
            @Nullable AccountStatementInfo statement,
            List<String> symbols,
            ChoiceForm form,
            boolean paged);

    static native TemplateInstance hold(HoldInfo hold, Ages age);

    static native TemplateInstance holds(String address, String direction, HoldInfo.AccountHoldsInfo page);

    static native TemplateInstance assets(AssetInfo.AssetListInfo page, boolean paged);

    static native TemplateInstance asset(
            AssetInfo asset,
            AssetSheet sheet,
            List<AssetInfo.HolderInfo> holders,
            long inHolds,
            StatementView statement,
            @Nullable ShopsPage asked,
            ChoiceForm form,
            AssetInfo.AssetHistoryInfo history,
            boolean paged,
            Ages age);

    static native TemplateInstance search(
            SearchInfo found,
            List<SearchInfo.Match> others,
            List<TransactionInfo> transactions,
            boolean paged,
            Ages age);

    static native TemplateInstance lab(
            LabInfo info,
            int half,
            List<DisturbedLink> links,
            AgreementInfo agreement,
            @Nullable StoryView story,
            @Nullable TransactionTrace payment,
            ChainPicture picture,
            NodeMap map,
            @Nullable LyingValidators liars,
            Ages age);

    static native TemplateInstance validators(ValidatorsInfo validators, AgreementInfo agreement, Ages age);

    static native TemplateInstance verify();

    static native TemplateInstance problem(Problem problem);
}
