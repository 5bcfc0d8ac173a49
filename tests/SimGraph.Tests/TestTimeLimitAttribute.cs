using System.Collections.Concurrent;
using System.Diagnostics;
using System.Reflection;
using SimGraph.Tests;
using Xunit;
using Xunit.v3;

[assembly: TestTimeLimit]

namespace SimGraph.Tests;

/// <summary>
/// Makes a test that hangs fail with its name. After ten minutes (<c>TEST_LIMIT_MINUTES</c>) it is cancelled, which shows the line where it
/// waits. If it ignores that, the process ends. The factors of nightly runs multiply the limit.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class TestTimeLimitAttribute : BeforeAfterTestAttribute
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(NightlySettings.Read("TEST_LIMIT_MINUTES", 10))
        * Math.Max(NightlySettings.Read("SIMGRAPH_STOPS_FACTOR", 1), NightlySettings.Read("SIMGRAPH_PLANS_FACTOR", 1));

    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<string, (long Start, Timer Cancel, Timer Exit)> _running = new(StringComparer.Ordinal);

    public override void Before(MethodInfo methodUnderTest, IXunitTest test)
    {
        if (!Debugger.IsAttached)
        {
            ITestContext context = TestContext.Current;
            _running[test.UniqueID] = (
                Stopwatch.GetTimestamp(),
                new Timer(_ => context.CancelCurrentTest(), null, Limit, Timeout.InfiniteTimeSpan),
                new Timer(_ => Environment.FailFast(Describe(test)), null, Limit + Grace, Timeout.InfiniteTimeSpan));
        }
    }

    public override void After(MethodInfo methodUnderTest, IXunitTest test)
    {
        if (_running.TryRemove(test.UniqueID, out (long Start, Timer Cancel, Timer Exit) limit))
        {
            limit.Cancel.Dispose();
            limit.Exit.Dispose();
            Assert.True(Stopwatch.GetElapsedTime(limit.Start) < Limit, Describe(test));
        }
    }

    private static string Describe(IXunitTest test) => $"{test.TestDisplayName} has not ended within {Limit.TotalSeconds} s";
}
