using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Runs <c>simgraph test --faults</c> on Razor Pages with antiforgery, a session and TempData.</summary>
[Nightly("suites")]
public sealed class FormTests(PatchingFixture fixture) : IDisposable
{
    private readonly HostedTool _tool = new(fixture);

    public void Dispose() => _tool.Dispose();

    [Fact]
    public async Task Forms_are_reached_and_a_failure_in_a_page_or_a_message_is_no_success()
    {
        string[] test = await fixture.Projects.TestCommandAsync("HandlerTests/Stall");

        string report = await _tool.RunAsync(2, [.. test, "--faults", "--jobs", "1"]);

        Assert.Contains("POST /Shop?handler=Checkout applies an update twice if two copies overlap", report, StringComparison.Ordinal);
        Assert.Matches(": 1 error.*, 0 warnings", report);
        Assert.Contains("Routes that write: 6 of 7 reached.", report, StringComparison.Ordinal);
        Assert.Contains("got 200 with errors in the form: \"[voucher] It is unknown.\"", report, StringComparison.Ordinal);
        Assert.Contains("the check of antiforgery tokens", report, StringComparison.Ordinal);
    }
}
