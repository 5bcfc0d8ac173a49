using SimGraph.Coyote.Engine;
using SimGraph.Coyote.Tests.Harness;
using Xunit;

namespace SimGraph.Coyote.Tests.Scenarios;

/// <summary>
/// Races on plain fields with no ordinary scheduling point between the accesses. Only the mode that interleaves memory accesses finds them.
/// </summary>
public sealed class PlainFieldScenarios
{
    private const int Schedules = 200;

    [Fact]
    public void A_lost_increment_is_found_when_memory_accesses_interleave()
    {
        CoyoteOutcome found = CoyoteRunner.Search("planted lost increment", Schedules, async () =>
        {
            var counter = new Counter();
            Task[] adders = [Task.Run(counter.Add), Task.Run(counter.Add)];
            await Task.WhenAll(adders);
            Assert.True(counter.Value == 2, "an increment got lost");
        });
        AssertFoundByMemoryAccesses("an increment got lost", found);
    }

    [Fact]
    public void A_ready_flag_set_before_its_data_is_found_when_memory_accesses_interleave()
    {
        CoyoteOutcome found = CoyoteRunner.Search("planted early announcement", Schedules, async () =>
        {
            var box = new Box();
            Task writer = Task.Run(box.Fill);
            Task reader = Task.Run(box.AssertFullWhenReady);
            await writer;
            await reader;
        });
        AssertFoundByMemoryAccesses("ready, but empty", found);
    }

    private static void AssertFoundByMemoryAccesses(string bug, CoyoteOutcome found)
    {
        if (CoyoteMode.MemoryAccesses)
        {
            Assert.Contains(bug, found.Bug, StringComparison.Ordinal);
        }
        else
        {
            Assert.Null(found.Bug);
        }
    }

    private sealed class Counter
    {
        private int _value;

        internal int Value => Volatile.Read(ref _value);

        internal void Add() => _value++;
    }

    private sealed class Box
    {
        private bool _isReady;
        private string? _content;

        internal void Fill()
        {
            _isReady = true;
            _content = "full";
        }

        internal void AssertFullWhenReady()
        {
            bool ready = _isReady;
            Assert.True(!ready || _content is not null, "ready, but empty");
        }
    }
}
