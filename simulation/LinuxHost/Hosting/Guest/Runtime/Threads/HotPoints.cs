// A password hash passes a few switch points hundreds of millions of times, and a switch at a late visit finds little that one at an early
// visit does not. So a thread that has computed for long skips the points that it repeats, except for samples. Other points still count,
// so a race that follows the computation is found as without it.
//
// Everything depends only on the thread's own path. An interruption therefore does not renumber the points that follow it.

using System.Runtime.CompilerServices;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Decides which switch points in packages one thread skips. <see cref="PackageHook"/> reads its table.</summary>
internal sealed unsafe class HotPoints
{
    /// <summary>A loop skips this many basic blocks between two samples.</summary>
    public const int BlocksPerSample = 16_384;

    private const int PointsPerSample = 8;
    private const int PointsBeforeSkipping = 20_000;

    private static readonly delegate*<nint, void> SetTable = (delegate*<nint, void>)typeof(object).Assembly
        .GetType(HookType.FullName)!.GetMethod(PackageHook.SetTable)!.MethodHandle.GetFunctionPointer();

    private byte[]? _table;
    private bool _hasVisits;
    private int _untilSkipping = PointsBeforeSkipping;

    private ref int Countdown => ref Unsafe.As<byte, int>(ref _table![0]);

    /// <summary>Called at the end of each step.</summary>
    public static void Deactivate() => SetTable(0);

    /// <summary>Called before the thread continues.</summary>
    public void Activate() => SetTable(_untilSkipping > 0 ? 0 : (nint)Unsafe.AsPointer(ref Countdown));

    /// <summary>Ends a computation: the running thread waits, starts other work, or ends its work item.</summary>
    public void Reset()
    {
        if (_hasVisits)
        {
            Array.Clear(_table!);
        }

        (_hasVisits, _untilSkipping) = (false, PointsBeforeSkipping);
        Deactivate();
    }

    /// <summary>Called at a point that was not skipped. Returns whether it begins a sample.</summary>
    public bool Visit(int point)
    {
        if (_untilSkipping > 0)
        {
            if (--_untilSkipping == 0)
            {
                BeginSkipping();
            }

            return false;
        }

        if (_table![point] < PackageHook.Hot)
        {
            _table[point]++;
            return false;
        }

        _untilSkipping = PointsPerSample;
        Deactivate();
        return true;
    }

    private void BeginSkipping()
    {
        _table ??= GC.AllocateArray<byte>(PackageHook.TableBytes, pinned: true);
        _hasVisits = true;
        Countdown = BlocksPerSample;
        Activate();
    }
}
