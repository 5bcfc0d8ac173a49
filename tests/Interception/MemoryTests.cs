using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>A run that has ended leaves nothing in memory, even if its process has crashed.</summary>
public sealed class MemoryTests
{
    // The C library maps a block of this size, and unmaps it when it is freed. No other test has one.
    private const long BlockBytes = (1 << 30) + (123 << 12);

    private static GCHandle[]? _assigned;

    [Theory]
    [InlineData("await")]
    [InlineData("handle")]
    [InlineData("typed")]
    [InlineData("pinned")]
    public void An_object_of_a_crashed_process_is_collected(string holder)
    {
        WeakReference kept = CrashHolding(holder);
        GC.Collect();
        Assert.False(kept.IsAlive);
    }

    [Theory]
    [InlineData("plain")]
    [InlineData("aligned")]
    [InlineData("global")]
    [InlineData("grown")]
    [LinuxOnly("it reads the mappings of the process")]
    public unsafe void The_native_memory_of_a_crashed_process_is_freed(string kind)
    {
        string address = string.Empty;
        Crash(() =>
        {
            nint block = Allocate(kind, (nuint)BlockBytes);
            NativeMemory.Free(NativeMemory.Alloc(1));
            Array.ForEach([Marshal.AllocHGlobal(1)], Marshal.FreeHGlobal);
            address = $"{block:x}";
            return Task.CompletedTask;
        });

        long start = Convert.ToInt64(address, 16);
        Assert.DoesNotContain(
            File.ReadAllLines("/proc/self/maps").Select(static line => line.Split(' ')[0].Split('-')),
            range => Convert.ToUInt64(range[0], 16) <= (ulong)start && (ulong)(start + BlockBytes) <= Convert.ToUInt64(range[1], 16));
    }

    [Theory]
    [InlineData("plain", 0, 1)]
    [InlineData("plain", 0, 200_000)]
    [InlineData("plain", 60 << 20, 1)]
    [InlineData("zeroed", 60 << 20, 1)]
    [InlineData("aligned", 60 << 20, 1)]
    [InlineData("global", 60 << 20, 1)]
    [InlineData("grown", 60 << 20, 1)]
    public void Memory_that_the_test_can_reach_stays(string kind, int offset, int slots)
    {
        object[] table = new object[slots];
        Crash(() =>
        {
            table[^1] = Allocate(kind, 64 << 20) + offset;
            Marshal.WriteByte((nint)table[^1], 7);
            return Task.CompletedTask;
        });

        Assert.Equal(7, Marshal.ReadByte((nint)table[^1]));
    }

    [Fact]
    public void A_handle_in_an_object_of_a_setup_stays()
    {
        _assigned = new GCHandle[1];
        Crash(static () => Task.FromResult(_assigned[0] = GCHandle.Alloc("kept")));

        Assert.Equal("kept", _assigned[0].Target);
        _assigned[0].Free();
    }

    private static unsafe nint Allocate(string kind, nuint bytes) => kind switch
    {
        "plain" => (nint)NativeMemory.Alloc(bytes / 8, 8),
        "zeroed" => (nint)NativeMemory.AllocZeroed(bytes),
        "aligned" => (nint)NativeMemory.AlignedAlloc(bytes, 64),
        "global" => Marshal.AllocHGlobal((int)bytes),
        _ => (nint)NativeMemory.Realloc(NativeMemory.Alloc(1), bytes),
    };

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference CrashHolding(string holder)
    {
        WeakReference? kept = null;
        Crash(() =>
        {
            byte[] bytes = [1];
            kept = new WeakReference(bytes);
            GCHandle<byte[]> typed = default;
            if (holder == "typed")
            {
                typed = new(bytes);
            }

            GC.KeepAlive(typed.IsAllocated);
            return holder switch
            {
                "await" => KeepAsync(bytes),
                "handle" => Task.FromResult(GCHandle.Alloc(bytes).IsAllocated),
                "pinned" => Task.FromResult(PinnedGCHandle<byte[]>.ToIntPtr(new(bytes))),
                _ => Task.CompletedTask,
            };
        });
        return kept!;
    }

    [RuntimeAsyncMethodGeneration(true)]
    private static async Task KeepAsync(object value)
    {
        await Task.Delay(Timeout.Infinite);
        GC.KeepAlive(value);
    }

    // The run has a thread of its own, which takes its thread-static fields along.
    private static void Crash(Func<Task> program)
    {
        Violation? violation = null;
        var thread = new Thread(() => violation = Runs.Of(async (world, _) =>
        {
            Machine machine = world.AddMachine("server", new MachineOptions());
            machine.Boot((_, stop) => Task.WhenAll(program(), Task.Delay(Timeout.Infinite, stop)));
            await Task.Delay(1000);
            machine.Crash();
        }).Violation);
        thread.Start();
        thread.Join();
        Assert.Null(violation?.Message);
    }
}
