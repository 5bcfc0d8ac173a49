namespace SimGraph.FlakyTests;

/// <summary>Correct tests, which must never be reported.</summary>
[TestClass]
public sealed class Sound
{
#if MSTEST
    public TestContext TestContext { get; set; } = null!;

    [Test, TestCategory("Quick")]
#elif XUNIT2 || XUNIT3
    [Test, Trait("Category", "Quick")]
#else
    [Test, Category("Quick")]
#endif
    public void Computes()
    {
        Expect.Equal(4, 2 + 2);

        // The run settings, if there are any, have the same value as a variable and as a parameter.
#if MSTEST3
        Expect.Equal(Environment.GetEnvironmentVariable("FLAKY_REGION"), TestContext.Properties["region"]);
#elif MSTEST
        TestContext.Properties.TryGetValue("region", out object? region);
        Expect.Equal(Environment.GetEnvironmentVariable("FLAKY_REGION"), region);
#elif NUNIT
        Expect.Equal(Environment.GetEnvironmentVariable("FLAKY_REGION"), TestContext.Parameters["region"]);
#endif
    }

    [Test]
    public async Task Locks_its_dictionary()
    {
        var names = new Dictionary<int, string>();
        await Task.WhenAll(Enumerable.Range(0, 4).Select(i => Task.Run(() =>
        {
            lock (names)
            {
                names.Add(i, "x");
            }
        })));
        Expect.Equal(4, names.Count);
    }

    [Test]
    public async Task Waits_with_a_generous_limit()
    {
        var done = new TaskCompletionSource();
        _ = Task.Run(async () =>
        {
            await Task.Delay(5);
            done.SetResult();
        });
        await done.Task.WaitAsync(TimeSpan.FromSeconds(30));
    }

    [Theory]
    [Row(1, 1)]
    [Row(2, 4)]
    [Row(3, 9)]
    public void Squares(int number, int square) => Expect.Equal(square, number * number);

#if XUNIT2 || XUNIT3
    [Fact(Skip = "It would fail.")]
#elif TUNIT
    [Test, Skip("It would fail.")]
#else
    [Test, Ignore("It would fail.")]
#endif
    public void Is_skipped() => Expect.True(false);
#if TUNIT

    [Test, Explicit]
    public void Is_explicit() => Expect.True(false);
#endif
}
