using System.Threading.Channels;
using SimGraph.Coyote;
using Xunit;

namespace SimGraph.Tests.CoyotePackage;

/// <summary>Races on objects of .NET, inside which Coyote cannot switch threads.</summary>
public sealed class SharedObjectTests
{
    [Theory]
    [InlineData("query", "Enumerable.ToList")]
    [InlineData("extension", "CollectionExtensions.GetValueOrDefault")]
    [InlineData("view", "Enumerable.ToArray")]
    [InlineData("copy", "HashSet.ctor")]
    [InlineData("union", "HashSet.UnionWith")]
    public void An_unlocked_use_of_a_collection_is_a_race(string use, string call) =>
        Assert.Matches($"Data race .*{call} at", Failures.Of(_ => RaceAsync(shared => shared.Use(use), static shared => shared.Add())));

    [Fact]
    public void A_query_that_runs_under_the_lock_is_no_race() =>
        CoyoteTest.Run(static _ => RaceAsync(static shared => shared.Use("locked"), static shared => shared.Add()), Failures.Few);

    [Theory]
    [InlineData("task", "InvalidOperationException")]
    [InlineData("token", "ObjectDisposedException")]
    [InlineData("channel", "Assert.True")]
    public void Another_thread_can_come_between_a_check_and_the_act(string target, string failure) => Assert.Contains(
        failure, Failures.Of(_ => RaceAsync(shared => shared.Once(target), shared => shared.Once(target))), StringComparison.Ordinal);

    private static async Task RaceAsync(Action<Shared> first, Action<Shared> second)
    {
        using var shared = new Shared();
        await Task.WhenAll(Task.Run(() => first(shared)), Task.Run(() => second(shared)));
    }

    private sealed class Shared : IDisposable
    {
        private readonly Dictionary<int, int> _map = [];
        private readonly HashSet<int> _set = [];
        private readonly TaskCompletionSource _done = new();
        private readonly CancellationTokenSource _stop = new();
        private readonly Channel<int> _channel = Channel.CreateUnbounded<int>();
        private readonly IEnumerable<int> _values;

        internal Shared()
        {
            _values = _map.Values;
            _channel.Writer.TryWrite(1);
        }

        public void Dispose() => _stop.Dispose();

        internal void Add()
        {
            lock (_map)
            {
                _map[1] = 1;
                _set.Add(1);
            }
        }

        internal void Use(string use)
        {
            IEnumerable<int> query = _set.Where(static item => item > 0);
            switch (use)
            {
                case "query": _ = query.ToList(); break;
                case "extension": _ = _map.GetValueOrDefault(1); break;
                case "view": _ = _values.ToArray(); break;
                case "copy": _ = new HashSet<int>(_set); break;
                case "union": _set.UnionWith([2]); break;
                default:
                    lock (_map)
                    {
                        _ = query.ToList();
                    }

                    break;
            }
        }

        internal void Once(string target)
        {
            if (target == "task" && !_done.Task.IsCompleted)
            {
                _done.SetResult();
            }
            else if (target == "token" && !_stop.IsCancellationRequested)
            {
                _stop.Cancel();
                _stop.Dispose();
            }
            else if (target == "channel" && _channel.Reader.TryPeek(out _))
            {
                Assert.True(_channel.Reader.TryRead(out _));
            }
        }
    }
}
