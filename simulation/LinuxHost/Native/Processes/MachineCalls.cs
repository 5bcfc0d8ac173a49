using System.Text;
using SimGraph.Hosting.Native.Tracing;
using SimGraph.Posix;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>The calls about the machine: one processor, 4 GiB of memory, limits, and random numbers from the seed.</summary>
internal static class MachineCalls
{
    public const long MemoryBytes = Posix.Files.KernelTexts.MemoryBytes;
    private const long ClockTick = TimeCalls.Second / 100;
    private const int RandomBytesMax = 32 << 20;
    private const long Unlimited = -1;

    public static void Register(CallTable table)
    {
        table.Add("getrandom", static call => WriteRandom(call.Thread, call.A, (int)Math.Min((ulong)call.B, RandomBytesMax)));
        table.Add("uname", Name);
        table.Add("sysinfo", static call => call.Thread.WriteOptional(
            call.A, call.Program.Now / TimeCalls.Second, 0, 0, 0, MemoryBytes, MemoryBytes, 0, 0, 0, 0,
            call.Program.Processes.Count, 0, 0, 1));
        table.Add("getrusage", static call => WriteUsage(call.Thread, call.B, (int)call.A < 0 ? 0 : call.Process.CpuTime));
        table.AddBlocking("times", TimesAsync);
        table.Add("getrlimit", static call => Limit(call, (int)call.A, 0, call.B));
        table.Add("setrlimit", static call => Limit(call, (int)call.A, call.B, 0));
        table.Add("prlimit64", static call => (int)call.A == 0 || (int)call.A == call.Process.Id
            ? Limit(call, (int)call.B, call.C, call.D) : call.Program.Refuse(call, "of another process"));
        table.Add("sched_getaffinity", static call =>
            (uint)call.B < sizeof(long) ? -ErrorNumber.InvalidArgument : call.Thread.WriteOptional(call.C, 1) + sizeof(long));
        table.Add("getcpu", static call => WriteZero(call.Thread, call.A) + WriteZero(call.Thread, call.B));
        table.Add("sched_getparam", static call => WriteZero(call.Thread, call.B));
        table.Add("sched_get_priority_max", static call => (int)call.A is 1 or 2 ? 99 : 0);
        table.Add("sched_get_priority_min", static call => (int)call.A is 1 or 2 ? 1 : 0);
        table.Add("getpriority", static _ => 20);
    }

    public static long WriteRandom(NativeThread thread, long address, int count)
    {
        byte[] bytes = new byte[count];
        thread.Process.Program.Random.NextBytes(bytes);
        thread.Write(address, bytes);
        return count;
    }

    /// <summary>Writes a <c>struct rusage</c>, unless the address is null.</summary>
    public static long WriteUsage(NativeThread thread, long address, long cpuTime) =>
        thread.WriteOptional(address, [cpuTime / TimeCalls.Second, cpuTime % TimeCalls.Second / TimeCalls.Microsecond, .. new long[16]]);

    // MySQL calibrates its timers at each start: it repeats this call until more than ten ticks have passed.
    private static async ValueTask<long> TimesAsync(SystemCall call)
    {
        await BusyLoop.SlowDownAsync(call);
        return call.Thread.WriteOptional(call.A, call.Process.CpuTime / ClockTick, 0, 0, 0) + (call.Program.Now / ClockTick);
    }

    private static long WriteZero(NativeThread thread, long address)
    {
        thread.Write(address, new byte[address == 0 ? 0 : sizeof(int)]);
        return 0;
    }

    private static long Name(SystemCall call)
    {
        const int FieldBytes = 65;
        string[] fields = ["Linux", call.Program.Machine.Name, "6.1.0", "#1 SMP", "x86_64", "(none)"];
        byte[] bytes = new byte[fields.Length * FieldBytes];
        foreach ((int index, string field) in fields.Index())
        {
            Encoding.ASCII.GetBytes(field.AsSpan(0, Math.Min(field.Length, FieldBytes - 1)), bytes.AsSpan(index * FieldBytes));
        }

        call.Thread.Write(call.A, bytes);
        return 0;
    }

    // Only the limit of descriptors is enforced.
    private static long Limit(SystemCall call, int resource, long wanted, long previous)
    {
        const int Stack = 3, Core = 4, OpenFiles = 7, Resources = 16;
        int files = call.Process.Descriptors.Limit;
        long initial = resource switch { Stack => TraceeLauncher.StackBytes, Core => 0, OpenFiles => files, _ => Unlimited };
        (long soft, long hard) = call.Process.Limits.GetValueOrDefault(resource, (initial, resource == OpenFiles ? initial : Unlimited));
        (long newSoft, long newHard) = wanted == 0 ? (soft, hard) : (call.Thread.Read<long>(wanted), call.Thread.Read<long>(wanted + 8));
        if (resource is < 0 or >= Resources || (ulong)newSoft > (ulong)newHard)
        {
            return -ErrorNumber.InvalidArgument;
        }

        if ((ulong)newHard > (ulong)hard)
        {
            return -ErrorNumber.NotPermitted;
        }

        call.Process.Limits[resource] = (newSoft, newHard);
        call.Process.Descriptors.Limit = resource == OpenFiles ? (int)newSoft : files;
        return call.Thread.WriteOptional(previous, soft, hard);
    }
}
