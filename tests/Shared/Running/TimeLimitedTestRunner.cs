using System.Diagnostics;
using System.Globalization;
using Xunit;
using Xunit.v3;

namespace SimGraph.Tests.Running;

/// <summary>
/// Fails a test that hangs, and lets the other tests continue. After ten minutes (<c>TEST_LIMIT_MINUTES</c>) the test is cancelled, which
/// shows the line where it waits. A test that ignores the cancellation is abandoned. The factors of nightly runs multiply the limit, and
/// so does the load of the machine. It also applies <see cref="LinuxOnlyAttribute"/>.
/// </summary>
internal sealed class TimeLimitedTestRunner : XunitTestRunner
{
    private const string LoadFile = "/proc/loadavg";

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(NightlySettings.Read("TEST_LIMIT_MINUTES", 10))
        * Math.Max(NightlySettings.Read("SIMGRAPH_STOPS_FACTOR", 1), NightlySettings.Read("SIMGRAPH_PLANS_FACTOR", 1));

    private static readonly TimeSpan Grace = Timeout / 60;
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    /// <summary>The fraction of a core that a thread gets, given the content of /proc/loadavg.</summary>
    public static double CoreShare(string loadAverages, int cores) =>
        cores / Math.Max(cores, double.Parse(loadAverages.Split(' ')[0], CultureInfo.InvariantCulture));

    protected override async ValueTask<TimeSpan> RunTest(XunitTestRunnerContext ctxt)
    {
        IXunitTestMethod method = ctxt.Test.TestMethod;
        if (LinuxOnlyAttribute.SkipReasonOf(method.TestClass.Class, method.Method, LinuxOnlyAttribute.IsLinux) is { } reason)
        {
            ctxt.Aggregator.Run(() => Prerequisite.Require(isMet: false, reason));
            return TimeSpan.Zero;
        }

        long start = Stopwatch.GetTimestamp();

        // On another thread, because a synchronous test does not return from this call.
        Task<TimeSpan> test = Task.Run(() => base.RunTest(ctxt).AsTask(), CancellationToken.None);
        if (Debugger.IsAttached || await EndsWithinAsync(test, Timeout))
        {
            return await test;
        }

        // Cancellation can run the rest of the test on the calling thread.
        _ = Task.Run(TestContext.Current.CancelCurrentTest, CancellationToken.None);
        await EndsWithinAsync(test, Grace);
        ctxt.Aggregator.Add(new TimeoutException($"{ctxt.Test.TestDisplayName} has not ended within {Timeout.TotalSeconds} s"));
        return Stopwatch.GetElapsedTime(start);
    }

    /// <summary>Counts time only in proportion to the share of a core that the test can get.</summary>
    private static async Task<bool> EndsWithinAsync(Task test, TimeSpan timeout)
    {
        for (TimeSpan used = TimeSpan.Zero; used < timeout;)
        {
            await test.WaitAsync(Interval, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (test.IsCompleted)
            {
                return true;
            }

            string loadAverages = File.Exists(LoadFile) ? await File.ReadAllTextAsync(LoadFile, CancellationToken.None) : "0";
            used += Interval * CoreShare(loadAverages, Environment.ProcessorCount);
        }

        return false;
    }
}
