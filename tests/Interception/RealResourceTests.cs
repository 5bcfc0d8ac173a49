using System.Net.Sockets;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

public sealed class RealResourceTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    [Theory]
    [InlineData("starts a real thread")]
    [InlineData("blocks the only thread")]
    [InlineData("opens a real socket")]
    public void What_stays_real_is_reported_with_its_line(string report) => AssertReported(report, () =>
    {
        switch (report)
        {
            case "starts a real thread":
                new Thread(static () => { }).Start();
                break;
            case "blocks the only thread":
                Thread.Sleep(100);
                break;
            default:
                new TcpClient().Dispose();
                break;
        }
    });

    [Fact]
    public void A_blocking_wait_is_reported_with_its_line() =>
        AssertReported("blocks the only thread", static () => new ManualResetEventSlim().Wait());

    [Fact]
    public void A_real_file_can_be_read_but_not_changed()
    {
        File.WriteAllText(_file, "before");

        AssertReported("changes the real file", () => File.WriteAllText(_file, "after"));
        AssertReported("changes the real file", () => File.Delete(_file));

        Runs.Passing(async _ => Assert.Equal("before", await File.ReadAllTextAsync(_file)));
    }

    public void Dispose() => File.Delete(_file);

    // The code catches the refusal, which must not hide it.
    private static void AssertReported(string report, Action call)
    {
        Violation violation = Runs.Failing(_ => Task.FromResult(Record.Exception(call)));

        Assert.Matches($@"{report}.*: RealResourceTests\.cs:\d+ .*`simgraph test`", violation.Message);
    }
}
