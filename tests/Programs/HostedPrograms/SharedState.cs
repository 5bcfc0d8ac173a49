using System.Collections.Concurrent;
using System.Text;

namespace SimGraph.HostedPrograms;

/// <summary>Threads that share state without blocking. Prints the name of each pattern that has gone wrong.</summary>
internal static class SharedState
{
    private const int Rounds = 50;

    public static int Run(string[] patterns)
    {
        foreach (string pattern in patterns.Where(static pattern => Enumerable.Range(0, Rounds).Any(_ => !Holds(pattern))))
        {
            Console.WriteLine($"broken {pattern}");
        }

        return 0;
    }

    private static bool Holds(string pattern) => pattern switch
    {
        "array" => IncrementElement(),
        "concurrent" => CheckThenAdd(new ConcurrentDictionary<int, int>(), isLocked: false),
        "dictionary" => CheckThenAdd(new Dictionary<int, int>(), isLocked: false),
        "locked" => CheckThenAdd(new Dictionary<int, int>(), isLocked: true),
        "readonly" => new Journal().WriteTwice(),
        "elements" => ReplaceElements(),
        "initializer" => ReadTable(),
        "computed" => IncrementAfterComputing(),
        "spin" => SpinUntilTimer(),
        "quick" => ComputesQuickly(),
        _ => Stress(),
    };

    private static void Together(Action<int> action)
    {
        var other = new Thread(() => action(1));
        other.Start();
        action(0);
        other.Join();
    }

    private static bool IncrementElement()
    {
        int[] counts = [0];
        Together(_ => counts[0]++);
        return counts[0] == 2;
    }

    private static void Increment(int[] counts, int times)
    {
        for (int i = 0; i < times; i++)
        {
            counts[0]++;
        }
    }

    // Both threads first repeat the racing code on their own data.
    private static bool IncrementAfterComputing()
    {
        int[] counts = [0];
        using var barrier = new Barrier(participantCount: 2);
        Together(_ =>
        {
            Increment([0], times: 20_000);
            Thread.Sleep(TimeSpan.FromSeconds(1));
            barrier.SignalAndWait();
            Increment(counts, times: 500);
        });
        return counts[0] == 1_000;
    }

    private static bool SpinUntilTimer()
    {
        Thread.Sleep(TimeSpan.FromMilliseconds(10));
        bool[] hasFired = [false];
        using var timer = new Timer(_ => hasFired[0] = true, null, dueTime: 2, Timeout.Infinite);
        while (!hasFired[0])
        {
        }

        return true;
    }

    private static bool ComputesQuickly()
    {
        Thread.Sleep(TimeSpan.FromMilliseconds(10));
        long start = Environment.TickCount64;
        Increment([0], times: 8_000_000);
        return Environment.TickCount64 - start < 300;
    }

    private static bool CheckThenAdd(IDictionary<int, int> values, bool isLocked)
    {
        object shared = new();
        int duplicates = 0;
        Together(thread =>
        {
            lock (isLocked ? shared : new object())
            {
                try
                {
                    AddOnce(values, thread);
                }
                catch (ArgumentException)
                {
                    Interlocked.Increment(ref duplicates);
                }
            }
        });
        return duplicates == 0;
    }

    // Touches no field, so its only switch points are the two calls.
    private static void AddOnce(IDictionary<int, int> values, int value)
    {
        bool isKnown = values.ContainsKey(0);
        if (!isKnown)
        {
            values.Add(0, value);
        }
    }

    private static bool ReplaceElements()
    {
        List<int> values = [0, 0];
        Together(thread => values[thread] = values[thread] + 1);
        return values is [1, 1];
    }

    private static bool ReadTable()
    {
        int[] sums = [0, 0];
        Together(thread => sums[thread] = Table.Squares.Values.Sum());
        return sums[0] == sums[1];
    }

    private static bool Stress()
    {
        const int Increments = 20_000;
        int count = 0;
        Together(_ =>
        {
            for (int i = 0; i < Increments; i++)
            {
                Interlocked.Increment(ref count);
            }
        });
        return count == 2 * Increments;
    }

    private sealed class Journal
    {
        private readonly StringBuilder _text = new();

        public bool WriteTwice()
        {
            Together(_ =>
            {
                _text.Append('(');
                _text.Append(')');
            });
            return _text.ToString() == "()()";
        }
    }

    private static class Table
    {
        public static readonly Dictionary<int, int> Squares = Enumerable.Range(0, 2_000).Aggregate(new Dictionary<int, int>(), Add);

        private static Dictionary<int, int> Add(Dictionary<int, int> squares, int number)
        {
            squares[number] = number * number % 100;
            return squares;
        }
    }
}
