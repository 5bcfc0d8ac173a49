using System.Globalization;
using SimGraph.Hosting.Native.Tracing;
using SimGraph.Posix;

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

    /// <summary>The <paramref name="limit"/> is the address of a wait's timeout, or the most waiters that a requeue moves.</summary>
    public ValueTask<long> AnswerAsync(SystemCall call, long address, int command, int value, long limit, long target, int bitsOrExpected)
    {
        Operation operation = OperationOf(command);
        bool isShared = (command & Private) == 0;
        int bits = operation is Operation.WaitForBits or Operation.WakeByBits ? bitsOrExpected : -1;
        return address % sizeof(int) != 0 || bits == 0 ? new(-ErrorNumber.InvalidArgument) : operation switch
        {
            Operation.Wait or Operation.WaitForBits => WaitAsync(call.Thread, address, command, expected: value, timeoutAt: limit, bits),
            Operation.Wake or Operation.WakeByBits => new(Wake(call.Process, address, Math.Max(1, value), isShared, bits)),
            Operation.CompareAndRequeue when call.Thread.Read<int>(address) != bitsOrExpected => new(-ErrorNumber.TryAgain),
            Operation.Requeue or Operation.CompareAndRequeue =>
                new(Requeue(call.Process, address, target, mostWoken: value, mostMoved: (int)limit, isShared)),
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

    private static Operation OperationOf(int command) => (Operation)(command & ~(Private | UsesWallClock));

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

    private int Requeue(NativeProcess process, long address, long target, int mostWoken, int mostMoved, bool isShared)
    {
        int woken = Wake(process, address, mostWoken, isShared);
        List<Waiter> moved = Find(process, address, mostMoved, isShared, -1);
        moved.ForEach(waiter => waiter.Address += target - address);
        return woken + moved.Count;
    }

    private async ValueTask<long> WaitAsync(NativeThread thread, long address, int command, int expected, long timeoutAt, int bits)
    {
        NativeProgram program = thread.Process.Program;
        long time = timeoutAt == 0 ? 0 : TimeCalls.ReadTime(thread, timeoutAt);
        if (time < 0 || thread.Read<int>(address) != expected)
        {
            return time < 0 ? -ErrorNumber.InvalidArgument : -ErrorNumber.TryAgain;
        }

        long deadline = timeoutAt == 0 ? NativeProgram.Never : OperationOf(command) == Operation.Wait ? program.After(time)
            : program.After(time - ((command & UsesWallClock) != 0 ? program.WallTime : program.Now));
        var waiter = new Waiter(thread, isShared: (command & Private) == 0, bits) { Address = address };
        _waiters.Add(waiter);
        WaitResult result = await thread.WaitAsync(() => waiter.IsWoken, "another thread", deadline);
        _waiters.Remove(waiter);
        return result == WaitResult.Ready ? 0 : result == WaitResult.TimedOut ? -ErrorNumber.TimedOut : thread.Interrupted(timeoutAt == 0);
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
