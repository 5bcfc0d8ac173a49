using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Failures;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>What the signature of a hosted failure keeps, and what it leaves out.</summary>
public sealed class FailureDetailTests
{
    private const string Threw = "System.NullReferenceException: order 7\n   at lambda_method3(Closure, Object)\n"
        + "   at System.Linq.Enumerable.First[T](IEnumerable`1 source)\n   at Polly.Retry.Run()\n";

    private static readonly HostedProgram Program = new("any.dll");

    private static readonly HostedPlan Plan = new()
    {
        System = new HostedSystem([new("shop", Program) { Replicas = 2 }, new("server", Program), new("s3", Program)], "s3"),
    };

    [Theory]
    [InlineData("Shop.Orders.Place(Int32 id) in /a/Orders.cs:line 12", "Shop.Orders.Place")]
    [InlineData("Shop.Orders.<>c__DisplayClass3_0.<<Place>b__0>d.MoveNext() in /b/Orders.cs:line 40", "Shop.Orders.Place")]
    [InlineData("Shop.Orders.<>c.<Place>b__12_1(Order order) in /a/Orders.cs:line 9", "Shop.Orders.Place")]
    [InlineData("Program.<<Main>$>g__BuyV2|0_3(Int32 id) in /a/Program.cs:line 3", "Program.Main.BuyV2")]
    [InlineData("Other.Package.Call()", "Polly.Retry.Run")]
    public void An_exception_is_known_by_its_service_type_and_method(string frame, string method) =>
        Assert.Equal($"shop, NullReferenceException, {method}", FailureDetail.Of(ThrownAt(frame), Plan));

    [Theory]
    [InlineData(ViolationClass.Safety, "hosted.server-exit", "shop-1", 3, null, "shop, exit code 3")]
    [InlineData(ViolationClass.Safety, "charged-once", "s3", null, null, "s3")]
    [InlineData(ViolationClass.Unhandled, "unhandled.IOException", "server", null, "System.IO.IOException", "server")]
    [InlineData(ViolationClass.Liveness, "hosted.hang", "s3", null, "System.IO.IOException", "s3")]
    [InlineData(ViolationClass.Safety, "history.not-linearizable", null, null, null, null)]
    public void Other_failures_are_known_by_their_service_whatever_the_message_says(
        ViolationClass kind, string name, string? machine, int? exitCode, string? exception, string? detail)
    {
        var violation = new Violation(kind, name, "the program of shop-2 ended with exit code 9")
        {
            Machine = machine,
            ExitCode = exitCode,
            ExceptionType = exception,
        };
        Assert.Equal(detail, FailureDetail.Of(violation, Plan));
    }

    [Fact]
    public void Numbered_machines_are_one_service()
    {
        var exit = new Violation(ViolationClass.Safety, "hosted.exit-code", "ended") { Machine = "n2", ExitCode = 1 };
        Assert.Equal("nN, exit code 1", FailureDetail.Of(exit, new() { Machines = ["n2=a"] }));
    }

    [Fact]
    public void A_warm_failure_gets_the_frames_that_a_new_process_has_confirmed_for_its_place()
    {
        const string Caller = "Shop.Orders.Place() in /a/Orders.cs:line 12";
        var stacks = new ConfirmedStacks();
        RunResult warm = ResultOf(ThrownAt(Caller));
        Assert.Null(stacks.Restore(warm));

        stacks.Add(warm, ResultOf(ThrownAt($"Shop.Prices.Of() in /a/Prices.cs:line 3\n   at {Caller}")));

        Assert.Equal("shop, NullReferenceException, Shop.Prices.Of", FailureDetail.Of(stacks.Restore(warm)!.Violation!, Plan));
        Assert.Null(stacks.Restore(ResultOf(ThrownAt("Shop.Orders.Place() in /a/Orders.cs:line 13"))));
    }

    private static Violation ThrownAt(string frame) =>
        new Violation(ViolationClass.Unhandled, "hosted.handler-exception", "it threw") { Machine = "shop-2" }
            .WithException("System.NullReferenceException", $"{Threw}   at {frame}");

    private static RunResult ResultOf(Violation violation) =>
        new World(new WorldOptions { Seed = 1 }).Run(static (_, _) => Task.CompletedTask) with { Violation = violation };
}
