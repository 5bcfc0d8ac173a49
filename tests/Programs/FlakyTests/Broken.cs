namespace SimGraph.FlakyTests;

/// <summary>A test that fails under every seed, and is therefore not flaky.</summary>
[TestClass]
public sealed class Broken
{
#if NO_TIMEOUTS
    [Fact]
    public async Task Exceeds_its_timeout() => await Task.Delay(TimeSpan.FromSeconds(20)).WaitAsync(TimeSpan.FromSeconds(10));
#else
#if XUNIT2 || XUNIT3
    [Fact(Timeout = 10_000)]
#elif NUNIT
    [Test, MaxTime(10_000)]
#else
    [Test, Timeout(10_000)]
#endif
    public async Task Exceeds_its_timeout() => await Task.Delay(TimeSpan.FromSeconds(20));
#endif
}
