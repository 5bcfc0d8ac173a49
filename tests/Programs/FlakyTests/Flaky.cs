using System.Collections.Immutable;
using System.Diagnostics;

namespace SimGraph.FlakyTests;

/// <summary>One test for each classic kind of flakiness that needs no other test.</summary>
[TestClass]
public sealed class Flaky
{
    [Test]
    public async Task Delay_as_synchronization()
    {
        bool isDone = false;
        _ = Task.Run(async () =>
        {
            await Task.Delay(5);
            isDone = true;
        });
        await Task.Delay(40);
        Expect.True(isDone);
    }

    [Test]
    public async Task Timeout_on_a_slow_machine()
    {
        int sum = await Task.Run(() => Enumerable.Range(0, 1000).Sum()).WaitAsync(TimeSpan.FromMilliseconds(50));
        Expect.Equal(499_500, sum);
    }

    [Test]
    public async Task Near_midnight()
    {
        DateTime created = DateTime.Now;
        await Task.Delay(2);
        Expect.Equal(DateTime.Today, created.Date);
    }

    [Test]
    public async Task Pool_starvation()
    {
        var clock = Stopwatch.StartNew();
        await Task.WhenAll(Enumerable.Range(0, 6).Select(_ => Task.Run(() => ReadAsync().Result)));
        Expect.True(clock.ElapsedMilliseconds <= 1000);

        static async Task<int> ReadAsync()
        {
            await Task.Delay(2);
            return 1;
        }
    }

    [Test]
    public async Task Unsynchronized_dictionary()
    {
        var names = new Dictionary<int, string>();
        await Task.WhenAll(Enumerable.Range(0, 4).Select(i => Task.Run(() => names.Add(i, "x"))));
        Expect.Equal(4, names.Count);
    }

    /// <summary>The framework never reports a failure here, because no code observes the exception.</summary>
    [Test]
    public async Task Fire_and_forget()
    {
        var stream = new MemoryStream();
        _ = Task.Run(() => stream.WriteByte(1));
        await Task.Yield();
        stream.Dispose();
    }

    [Test]
    public async Task Lost_update()
    {
        int count = 0;
        await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Task.Run(() => count++)));
        Expect.Equal(4, count);
    }

    [Test]
    public void Missed_wake_up()
    {
        object gate = new();
        bool isReady = false;
        var producer = new Thread(() =>
        {
            isReady = true;
            lock (gate)
            {
                Monitor.Pulse(gate);
            }
        });
        producer.Start();
        if (!isReady)
        {
            lock (gate)
            {
                Expect.True(Monitor.Wait(gate, TimeSpan.FromSeconds(2)));
            }
        }

        producer.Join();
    }

    [Test]
    public void Random_identifiers()
    {
        var random = new Random();
        Expect.Equal(3, new HashSet<int> { random.Next(100), random.Next(100), random.Next(100) }.Count);
    }

    [Test]
    public void Guid_prefixes() => Expect.True(Guid.NewGuid().ToString()[0] != Guid.NewGuid().ToString()[0]);

    /// <summary>Depends on the hash codes of strings, which differ between processes.</summary>
    [Test]
    public void String_hash_order() => Expect.Equal("a,b", string.Join(',', ImmutableHashSet.Create("a", "b")));

    [Test]
    public void Timer_outlives_test() => _ = new Timer(static _ => { }, null, 60_000, 60_000);
}
