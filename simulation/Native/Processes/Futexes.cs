using System.Globalization;
using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Native.Tracing;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>The threads of a program that wait for a word of memory, in the order of their arrival.</summary>
internal sealed class Futexes
{
    private const int Private = 128;
    private const int UsesWallClock = 256;

    private readonly List<Waiter> _waiters = [];

    private enum Operation
    {
        Wait = 0,
        Wake = 1,
        Requeue = 3,
        CompareAndRequeue = 4,
        WakeAndChange = 5,
        WaitForBits = 9,
        WakeByBits = 10,
    }

    public static Futexes Of(NativeProgram program) => program.State(static _ => new Futexes());

    public ValueTask<long> AnswerAsync(SystemCall call)
    {
        var operation = (Operation)((int)call.B & ~(Private | UsesWallClock));
        bool isShared = (call.B & Private) == 0;
        int bits = operation is Operation.WaitForBits or Operation.WakeByBits ? (int)call.F : -1;
        return call.A % sizeof(int) != 0 || bits == 0 ? new(-ErrorNumber.InvalidArgument) : operation switch
        {
            Operation.Wait or Operation.WaitForBits => WaitAsync(call, operation, isShared, bits),
            Operation.Wake or Operation.WakeByBits => new(Wake(call.Process, call.A, Math.Max(1, (int)call.C), isShared, bits)),
            Operation.CompareAndRequeue when call.Thread.Read<int>(call.A) != (int)call.F => new(-ErrorNumber.TryAgain),
            Operation.Requeue or Operation.CompareAndRequeue => new(Requeue(call, isShared)),
            Operation.WakeAndChange => new(call.Program.Refuse(call, "FUTEX_WAKE_OP")),

            // The C libraries probe for priority inheritance.
            _ => new(-ErrorNumber.NotImplemented),
        };
    }

    /// <summary>Returns the number of woken threads.</summary>
    public int Wake(NativeProcess process, long address, int most, bool isShared = false, int bits = -1)
    {
        List<Waiter> woken = Find(process, address, most, isShared, bits);
        foreach (Waiter waiter in woken)
        {
            _waiters.Remove(waiter);
            waiter.IsWoken = true;
            waiter.Thread.Wake();
        }

        return woken.Count;
    }

    // The file and the offset that an address maps, or null for private memory.
    private static (string File, long Offset)? PlaceOf(Tracee tracee, long address)
    {
        foreach (string[] fields in File.ReadLines($"/proc/{tracee.Id}/maps").Select(static line => line.Split([' ', '-'], 2)))
        {
            string[] rest = fields[1].Split(' ');
            if (rest[1][^1] == 's' && Number(fields[0]) <= address && address < Number(rest[0]))
            {
                return ($"{rest[3]} {rest[4]}", Number(rest[2]) + address - Number(fields[0]));
            }
        }

        return null;

        static long Number(string text) => long.Parse(text, NumberStyles.HexNumber, CultureInfo.InvariantCulture);
    }

    // Shared memory is nearly always inherited, and then has the same address in all processes. A spurious wake-up is harmless.
    private static bool IsSameWord(NativeProcess process, long address, Waiter waiter) => waiter.Address == address
        || ((waiter.Address - address) % SharedPages.PageBytes == 0
            && PlaceOf(process.Threads.Find(static thread => thread.IsAlive)!.Tracee, address) is { } place
            && place == PlaceOf(waiter.Thread.Tracee, waiter.Address));

    private List<Waiter> Find(NativeProcess process, long address, int most, bool isShared, int bits)
    {
        List<Waiter> found = [];
        for (int i = 0; i < _waiters.Count && found.Count < most; i++)
        {
            Waiter waiter = _waiters[i];
            if (waiter.Thread.IsAlive && (waiter.Bits & bits) != 0 && (waiter.Thread.Process == process ? waiter.Address == address
                : isShared && waiter.IsShared && IsSameWord(process, address, waiter)))
            {
                found.Add(waiter);
            }
        }

        return found;
    }

    private int Requeue(SystemCall call, bool isShared)
    {
        int woken = Wake(call.Process, call.A, (int)call.C, isShared);
        List<Waiter> moved = Find(call.Process, call.A, (int)call.D, isShared, -1);
        moved.ForEach(waiter => waiter.Address += call.E - call.A);
        return woken + moved.Count;
    }

    private async ValueTask<long> WaitAsync(SystemCall call, Operation operation, bool isShared, int bits)
    {
        (NativeThread thread, NativeProgram program) = (call.Thread, call.Program);
        long time = call.D == 0 ? 0 : TimeCalls.ReadTime(thread, call.D);
        if (time < 0 || thread.Read<int>(call.A) != (int)call.C)
        {
            return time < 0 ? -ErrorNumber.InvalidArgument : -ErrorNumber.TryAgain;
        }

        long deadline = call.D == 0 ? NativeProgram.Never : operation == Operation.Wait ? program.After(time)
            : program.After(time - ((call.B & UsesWallClock) != 0 ? program.WallTime : program.Now));
        var waiter = new Waiter(thread, isShared, bits) { Address = call.A };
        _waiters.Add(waiter);
        WaitResult result = await thread.WaitAsync(() => waiter.IsWoken, "another thread", deadline);
        _waiters.Remove(waiter);
        return result == WaitResult.Ready ? 0 : result == WaitResult.TimedOut ? -ErrorNumber.TimedOut : thread.Interrupted(call.D == 0);
    }

    private sealed class Waiter(NativeThread thread, bool isShared, int bits)
    {
        public NativeThread Thread => thread;

        public bool IsShared => isShared;

        public int Bits => bits;

        public long Address { get; set; }

        public bool IsWoken { get; set; }
    }
}
