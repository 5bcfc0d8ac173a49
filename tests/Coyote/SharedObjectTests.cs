using System.Collections;
using System.Collections.ObjectModel;
using System.Threading.Channels;
using Microsoft.Extensions.Caching.Memory;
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
    [InlineData("method group", "HashSet.Add")]
    [InlineData("observable", "Collection.Add")]
    [InlineData("untyped", "ArrayList.Add")]
    public void An_unlocked_use_of_a_collection_is_a_race(string use, string call) =>
        Assert.Matches($"Data race .*{call} at", Failures.Of(_ => RaceAsync(shared => shared.Use(use), static shared => shared.Add())));

    [Theory]
    [InlineData("locked")]
    [InlineData("synchronized")]
    public void A_locked_use_of_a_collection_is_no_race(string use) =>
        CoyoteTest.Run(_ => RaceAsync(shared => shared.Use(use), static shared => shared.Add()), Failures.Few);

    [Fact]
    public void A_method_group_of_a_collection_equals_itself() => CoyoteTest.Run(
        static _ =>
        {
            List<string> items = [];
            Action<string>? handlers = items.Add;
            handlers("first");
            handlers -= items.Add;
            Assert.Null(handlers);
            return Task.FromResult(Assert.Single(items));
        },
        Failures.Few);

    [Theory]
    [InlineData("cache", "calls CacheExtensions.Set")]
    [InlineData("grid", "uses an element")]
    [InlineData("tuple", "writes ValueTuple.Item1")]
    public void Another_thread_can_come_between_a_read_and_the_write(string store, string step)
    {
        string report = Failures.Of(async _ =>
        {
            using var counter = new Counter();
            await Task.WhenAll(Task.Run(() => counter.Add(store)), Task.Run(() => counter.Add(store)));
            Assert.Equal(2, counter.Total);
        }, schedules: 200);
        Assert.Matches($"(?s)Expected: 2.*{step}", report);
    }

    [Fact]
    public void A_long_loop_of_calls_fits_into_the_steps() => CoyoteTest.Run(
        static _ =>
        {
            using var stream = new MemoryStream();
            for (List<int> written = []; stream.Length < 5000; written.Add(0))
            {
                stream.WriteByte(0);
            }

            return Task.CompletedTask;
        },
        Failures.Few);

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

    private sealed class Counter : IDisposable
    {
        private readonly MemoryCache _cache = new(new MemoryCacheOptions());
        private readonly int[,] _grid = new int[1, 1];
        private (int Count, int Other) _pair;

        internal int Total => _cache.Get<int>(0) + _grid[0, 0] + _pair.Count;

        public void Dispose() => _cache.Dispose();

        internal void Add(string store) => _ = store switch
        {
            "cache" => _cache.Set(0, _cache.Get<int>(0) + 1),
            "grid" => _grid[0, 0] = 1 + _grid[0, 0],
            _ => _pair.Count = 1 + _pair.Count,
        };
    }

    private sealed class Shared : IDisposable
    {
        private readonly ObservableCollection<int> _observable = [];
        private readonly ArrayList _untyped = [];
        private readonly ArrayList _synchronized = ArrayList.Synchronized([]);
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
                _observable.Add(1);
                _untyped.Add(1);
                _synchronized.Add(1);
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
                case "method group": _ = Enumerable.Range(2, 1).All(_set.Add); break;
                case "observable": _observable.Add(2); break;
                case "untyped": _untyped.Add(2); break;
                case "synchronized": _synchronized.Add(2); break;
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
