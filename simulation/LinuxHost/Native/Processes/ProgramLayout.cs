// A default container cannot switch off random addresses. But no instruction of a new program has run yet, so only two registers and
// the first stack hold addresses, and the simulator can still move everything.
//
// The heap is moved with prctl(PR_SET_MM_MAP). That call needs no capability, but it needs a kernel with CONFIG_CHECKPOINT_RESTORE.

using SimGraph.Hosting.Native.Files;
using SimGraph.Hosting.Native.Tracing;

namespace SimGraph.Hosting.Native.Processes;

/// <summary>Gives a process that has just executed a program the same addresses on every kernel.</summary>
internal static class ProgramLayout
{
    /// <summary>The address of a movable program.</summary>
    public const long Program = 0x5500_0000_0000;

    private const long End = AddressSpace.End;
    private const long Heap = 0x5510_0000_0000, Loader = 0x5520_0000_0000, StackEnd = 0x5530_0000_0000;

    // With up to 32 random bits, Linux places a movable program below this address, and its loader above.
    private const long RandomLoaders = 0x6A00_0000_0000;
    private const long LegacyLoaders = 0x1000_0000_0000;

    /// <param name="thread">The only thread.</param>
    /// <param name="path">The simulated path of the program.</param>
    /// <exception cref="TracingException">The kernel refuses a call.</exception>
    public static void Apply(NativeThread thread, string path)
    {
        const int ReadWrite = 3, ReadWriteExecute = 7, FixedStack = 0x2_0132;
        Tracee tracee = thread.Tracee;
        if (tracee.Registers.Rip is >= LegacyLoaders and < End)
        {
            throw new TracingException("native programs need the usual address layout. Set `sysctl vm.legacy_va_layout=0`.");
        }

        MemoryMaps.Mapping[] random = Array.FindAll(MemoryMaps.Of(tracee.Id), static one => one.Start >= End);
        MemoryMaps.Mapping[] loaded = Array.FindAll(random, static one => one.Name is "[heap]" or not ['[', ..]);
        MemoryMaps.Mapping oldStack = random.Single(static one => one.Name == "[stack]");
        long programShift = Move(tracee, Array.FindAll(loaded, static one => one.Start < RandomLoaders), Program);
        long loaderShift = Move(tracee, Array.FindAll(loaded, static one => one.Start >= RandomLoaders), Loader);

        // Kernels differ in whether a write of the simulator makes a stack grow, so it has its full size.
        var stack = new FirstStack(thread, oldStack.End, StackEnd, path, Moved);
        int access = oldStack.IsExecutable ? ReadWriteExecute : ReadWrite;
        tracee.Require("mmap", StackEnd - TraceeLauncher.StackBytes, TraceeLauncher.StackBytes, access, FixedStack, -1, 0);
        stack.Write();
        ref Registers registers = ref tracee.ChangeRegisters();
        (registers.Rip, registers.Rsp) = (Moved(registers.Rip), stack.Start);
        tracee.Require("munmap", oldStack.Start, oldStack.End - oldStack.Start);
        Declare(thread, stack);

        long Moved(long address) => address + (address >= RandomLoaders ? loaderShift : address >= End ? programShift : 0);
    }

    private static long Move(Tracee tracee, MemoryMaps.Mapping[] parts, long target)
    {
        const int ToFixed = 3;
        long shift = parts is [var first, ..] ? target - first.Start : 0;
        foreach ((long start, long end, _) in parts)
        {
            tracee.Require("mremap", start, end - start, end - start, ToFixed, start + shift);
        }

        return shift;
    }

    // This form of PR_SET_MM needs no capability. It moves the heap, and lets ps find the arguments.
    private static void Declare(NativeThread thread, FirstStack stack)
    {
        const int SetMemory = 35, AllFields = 14;
        const long KeepsVector = 0, KeepsExecutable = -1L << 32;
        long[] code = [Program, Program + 1], data = [Program, Program], heap = [Heap, Heap];
        long[] texts = [stack.Arguments, stack.Variables, stack.Variables, stack.Name];
        long[] fields = [.. code, .. data, .. heap, stack.Start, .. texts, KeepsVector, KeepsExecutable];
        long staged = thread.Process.Program.Tracer.Pages.StageWords(fields);
        thread.Tracee.Require("prctl", SetMemory, AllFields, staged, fields.Length * sizeof(long), 0);
    }
}
