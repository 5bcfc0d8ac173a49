using SimGraph.Hosting.Driver.Fixes;
using SimGraph.Hosting.Driver.Suites;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Model.Requests;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Soak.Rendering;
using Xunit;
using static SimGraph.Tests.Hosting.Suites.RequestSweepTests;

namespace SimGraph.Tests.Hosting.Suites;

/// <summary>Checks the partial write of <see cref="RequestSweepTests"/> against other builds.</summary>
public sealed class RequestFixTests
{
    private static readonly RequestOutcome Partial = RequestSweepTests.Half;

    private static readonly TestFinding Found =
        Suite(Partial, Partial).Explore(new() { InjectsFaults = true, Seeds = 0 }).Findings[0];

    private static readonly KnownFailure Known = new(Found.Result.Signature, [Found.Test], Found.Context!) { IsSwept = true };

    [Fact]
    public void Only_a_repair_is_fixed_also_if_older_state_lacks_the_context()
    {
        KnownFailure[] both = [Known, Known with { Context = new() }];
        Assert.All(
            both, static known => Assert.Equal((FixState.StillFails, FixState.Fixed), (Check(known, Partial), Check(known, Nothing))));
    }

    [Fact]
    public void Another_error_of_the_route_counts_unless_it_is_another_defect()
    {
        static FixState Beside(FindingContext context) => Check(Known with { Name = "lost POST /transfers", Context = context }, Partial);
        static FindingContext Earlier(int trials) => Known.Context with { Others = new Dictionary<string, int> { [Found.Key] = trials } };

        Assert.Equal(FixState.StillFails, Beside(Known.Context));
        Assert.Equal(FixState.CannotTell, Beside(Known.Context with { Others = null }));
        Assert.Equal(FixState.CannotTell, Beside(Earlier(Found.Failures - 1)));
        Assert.Equal(FixState.Fixed, Beside(Earlier(Found.Failures)));
        Assert.Equal(FixState.Fixed, Beside(Known.Context with { IsOverlap = true }));
    }

    [Fact]
    public void A_route_that_is_gone_or_less_checked_than_before_is_not_fixed()
    {
        static RequestReport WithGap(RequestReport report) => report with { Gaps = [new(GapKind.NotTried, "TLS.", "Turn it off.")] };

        Assert.Equal(FixState.CannotTell, Check(Known, Nothing, static report => report with { Requests = [] }));
        Assert.Equal(FixState.CannotTell, Check(Known, Nothing, WithGap));
        Assert.Equal(FixState.Fixed, Check(Known with { Context = Known.Context with { Gaps = ["TLS."] } }, Nothing, WithGap));
    }

    [Fact]
    public void Without_a_recording_the_command_sweeps_the_test() =>
        Assert.EndsWith("--filter Bank.Pays --faults", ReproduceCommand.ForTests("Bank.csproj", Found.Run), StringComparison.Ordinal);

    private static FixState Check(KnownFailure known, RequestOutcome underFault, Func<RequestReport, RequestReport>? edit = null)
    {
        ScriptedSuite usual = Suite(underFault, underFault);
        var suite = new ScriptedSuite([.. Found.Run.Tests], run =>
        {
            TestRunResult result = usual.Run(run, CancellationToken.None);
            return edit is null ? result : result with { Requests = edit(result.Requests!) };
        });
        return new TestFixCheck(known, suite, new SuiteOptions()).Run(CancellationToken.None).State;
    }
}
