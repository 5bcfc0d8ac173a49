using System.Diagnostics;
using SimGraph.Soak.Processes;
using Xunit;

namespace SimGraph.Tests;

/// <summary>
/// A running child process of a test, with redirected streams. It is killed with its descendants when it is disposed or the test is
/// cancelled. <see cref="Running.ProcessReaper"/> covers the case that neither happens. An absent program skips the test.
/// </summary>
internal sealed class TestProcess : Process
{
    private readonly CancellationToken _cancellation = TestContext.Current.CancellationToken;
    private readonly CancellationTokenRegistration _killOnCancellation;
    private bool _isRunning;

    public TestProcess(ProcessStartInfo start)
    {
        start.FileName = Path.IsPathRooted(start.FileName) ? start.FileName : InstalledPrograms.Require(start.FileName);
        start.RedirectStandardInput = true;
        start.RedirectStandardOutput = true;
        start.RedirectStandardError = true;
        StartInfo = start;
        _isRunning = Start();
        _killOnCancellation = _cancellation.Register(() => Kill(entireProcessTree: true));
    }

    /// <summary>The command that runs an assembly from the folder of the tests.</summary>
    public static ProcessStartInfo Dotnet(string assembly, params IEnumerable<string> arguments) =>
        new(ChildCommand.Dotnet, ["exec", Path.Combine(AppContext.BaseDirectory, assembly), .. arguments]);

    public static async Task<(int ExitCode, string Out, string Error)> RunAsync(ProcessStartInfo start)
    {
        using var process = new TestProcess(start);
        return await process.ReadToExitAsync();
    }

    /// <summary>Reads the rest of both outputs, and waits for the exit.</summary>
    public async Task<(int ExitCode, string Out, string Error)> ReadToExitAsync()
    {
        string[] texts = await Task.WhenAll(StandardOutput.ReadToEndAsync(_cancellation), StandardError.ReadToEndAsync(_cancellation));
        await WaitForExitAsync(_cancellation);
        return (ExitCode, texts[0], texts[1]);
    }

    /// <summary>Sends a signal such as <c>TERM</c>.</summary>
    public Task SignalAsync(string signal) => RunAsync(new ProcessStartInfo("sh", ["-c", $"kill -{signal} {Id}"]));

    protected override void Dispose(bool disposing)
    {
        if (disposing && _isRunning)
        {
            _isRunning = false;
            _killOnCancellation.Dispose();
            if (!HasExited)
            {
                Kill(entireProcessTree: true);
                WaitForExit();
            }
        }

        base.Dispose(disposing);
    }
}
