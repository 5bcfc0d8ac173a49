using SimGraph.Hosting;
using SimGraph.Hosting.Failures;
using SimGraph.Hosting.Running;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Commands;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>What the signature of a hosted failure keeps, and what it leaves out.</summary>
public sealed class FailureDetailTests
{
    private const string Threw = "a request handler threw an exception that no fault explains:\nSystem.NullReferenceException: order 7\n"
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
    public void An_exception_is_known_by_its_service_type_and_method(string frame, string method) => Assert.Equal(
        $"shop, NullReferenceException, {method}",
        DetailOf(ViolationClass.Unhandled, "hosted.handler-exception", $"on shop-2, {Threw}   at {frame}", Plan));

    [Theory]
    [InlineData(ViolationClass.Safety, "hosted.server-exit", "the server on shop-1 ended with exit code 3 without", "shop, exit code 3")]
    [InlineData(ViolationClass.Safety, "charged-once", "'charged-once' does not hold on s3: order 4\n   in /a/Audit.cs:line 9", "s3")]
    [InlineData(ViolationClass.Unhandled, "unhandled.IOException", "the program of server failed: System.IO.IOException: x", "server")]
    [InlineData(ViolationClass.Liveness, "hosted.hang", "the program of s3 has made no progress\n   at A.B() in /a.cs:line 1", "s3")]
    [InlineData(ViolationClass.Safety, "history.not-linearizable", "no order of 12 operations", null)]
    public void Other_failures_are_known_by_their_service(ViolationClass kind, string name, string message, string? detail) =>
        Assert.Equal(detail, DetailOf(kind, name, message, Plan));

    [Fact]
    public void Numbered_machines_are_one_service() => Assert.Equal(
        "nN, exit code 1",
        DetailOf(ViolationClass.Safety, "hosted.exit-code", "the program of n2 ended with exit code 1", new() { Machines = ["n2=a"] }));

    [Fact]
    public void A_stored_signature_is_read_unchanged()
    {
        string stored = new RunSummaryViolation
        {
            Class = ViolationClass.Unhandled,
            Name = "unhandled.IOException",
            Detail = "shop, A.B",
            Message = "task x on y",
            Seed = 1,
            Runs = 1,
        }.ToSignature();
        Assert.Equal("unhandled.IOException (shop, A.B)", ViolationSignature.Of(stored, "task x on y"));
    }

    private static string? DetailOf(ViolationClass kind, string name, string message, HostedPlan plan) =>
        FailureDetail.Of(new Violation(kind, name, message, 0, TimeSpan.Zero), plan);
}
