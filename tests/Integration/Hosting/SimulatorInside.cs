using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Hosting.Patching;

namespace SimGraph.Tests.Hosting;

/// <summary>
/// A minimal simulator that runs before a program in a private runtime. Only the framework is available there, so it uses the numeric
/// values of <see cref="ThreadCall"/> instead of the names.
/// </summary>
internal static class SimulatorInside
{
    private const long Timestamp = 4711;
    private const int Processor = 77;
    private static readonly Type Hook = typeof(object).Assembly.GetType("System.SimulatorHook") ?? typeof(void);
    private static readonly List<string> Refused = [];
    private static readonly List<int> Threads = [];
    private static int _finalized;

    public static string[] Expected { get; } =
    [
        $"timestamp {Timestamp}",
        "refused SystemNative_InterfaceNameToIndex",
        $"processor {Processor}",
        $"threads {(int)ThreadCall.Sleep} {(int)ThreadCall.Start} {(int)ThreadCall.Begin} {(int)ThreadCall.End}",
        "finalized 0, later 2",
    ];

    public static void Run()
    {
        Set("GetTimestamp", nameof(GetTimestamp));
        long timestamp = Stopwatch.GetTimestamp();
        Hook.GetField("GetTimestamp")!.SetValue(null, (nint)0);

        Set("Refuse", nameof(Refuse));
        _ = System.Net.IPAddress.Parse("fe80::1%lo");
        Hook.GetField("Refuse")!.SetValue(null, (nint)0);

        Set("Threading", nameof(Threading));
        Hook.GetField("Processor")!.SetValue(null, new[] { Processor });
        Hook.GetField("IsActive")!.SetValue(null, true);
        int processor = Thread.GetCurrentProcessorId();
        Thread.Sleep(Timeout.Infinite);
        var thread = new Thread(() => { });
        thread.Start();
        thread.Join();
        CollectGarbage();
        int finalized = _finalized;
        Hook.GetField("IsActive")!.SetValue(null, false);
        CollectGarbage();

        Console.WriteLine($"timestamp {timestamp}");
        Console.WriteLine($"refused {string.Join(' ', Refused)}");
        Console.WriteLine($"processor {processor}");
        Console.WriteLine($"threads {string.Join(' ', Threads)}");
        Console.WriteLine($"finalized {finalized}, later {_finalized}");
    }

    private static void Set(string field, string method)
    {
        MethodInfo found = typeof(SimulatorInside).GetMethod(method, BindingFlags.NonPublic | BindingFlags.Static)!;
        Hook.GetField(field)!.SetValue(null, found.MethodHandle.GetFunctionPointer());
    }

    private static long GetTimestamp(ref bool real) => Timestamp;

    private static void Refuse(string entryPoint) => Refused.Add(entryPoint);

    /// <summary>Sleeps return immediately; the runtime handles all other calls.</summary>
    private static int Threading(int call, object? what, int milliseconds)
    {
        if (call is (int)ThreadCall.Start or (int)ThreadCall.Begin or (int)ThreadCall.End or (int)ThreadCall.Sleep)
        {
            Threads.Add(call);
        }

        return call == (int)ThreadCall.Sleep ? 0 : -1;
    }

    private static void CollectGarbage()
    {
        DropOne();
        GC.Collect();
        GC.WaitForPendingFinalizers();
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void DropOne() => _ = new Finalized();

    private sealed class Finalized
    {
        ~Finalized() => _finalized++;
    }
}
