// The filter itself answers the calls that always fail, so the call log does not have them. A container's filter would answer some of them
// first, and a stop takes virtual time, so a run would otherwise depend on the container.

using SimGraph.Posix;

namespace SimGraph.Hosting.Native.Tracing;

/// <summary>The filter that stops a traced thread at each call that could see or change anything outside its own process.</summary>
internal static class SeccompFilter
{
    private const string RealOnRealDescriptors = "read pread64 lseek close";

    private const int Load = 0x20;
    private const int IfEqual = 0x15;
    private const int IfAtLeast = 0x35;
    private const int IfAnyBit = 0x45;
    private const int Return = 6;
    private const uint Allow = 0x7FFF_0000;
    private const uint Trace = 0x7FF0_0000;
    private const uint Fail = 0x0005_0000;
    private const uint Kill = 0x8000_0000;

    /// <summary>Returns the instructions of a classic BPF program.</summary>
    public static long[] Create()
    {
        const int Number = 0, Architecture = 4, FirstArgument = 16, MapFlags = 40, MapDescriptor = 48, Anonymous = 0x20;
        const uint X64 = 0xC000_003E;
        const int MapLengthHigh = 28, Fixed = 0x10_0010, NewNamespaces = 0x7E02_0000;
        long[] allowIfReal =
        [
            Of(IfAtLeast, NativeProcess.FirstRealDescriptor, 0, 2), Of(IfAtLeast, NativeProcess.FirstDescriptor, 1, 0),
            Of(Return, Allow), Of(Return, Trace),
        ];
        List<long> code = [Of(Load, Architecture), Of(IfEqual, X64, 1, 0), Of(Return, Kill), Of(Load, Number)];
        foreach (string call in CallSupport.Rows.Where(static row => row.Level == SupportLevel.Real).SelectMany(static row => row.Calls))
        {
            AddCase(call, [Of(Return, Allow)]);
        }

        foreach (string call in RealOnRealDescriptors.Split(' '))
        {
            AddCase(call, [Of(Load, FirstArgument), .. allowIfReal]);
        }

        long[] traceUnlessFixed = [Of(Load, MapFlags), Of(IfAnyBit, Fixed, 1, 0), Of(Return, Trace)];
        long[] traceFromOneTerabyte = [Of(Load, MapLengthHigh), Of(IfAtLeast, 256, 0, 1), Of(Return, Trace)];
        AddCase(
            "mmap", [.. traceFromOneTerabyte, .. traceUnlessFixed, Of(IfAnyBit, Anonymous, 3, 0), Of(Load, MapDescriptor), .. allowIfReal]);

        // A thread never stops at a call that the filter of a container refuses, but of two errors, that of this later filter counts.
        // The simulator makes real calls of execveat itself.
        foreach (CallSupport row in CallSupport.Rows.Where(static row => row.Level == SupportLevel.Fails))
        {
            foreach (string call in row.Calls.Where(static call => call != "execveat"))
            {
                AddCase(call, [Of(Return, Fail + row.Error)]);
            }
        }

        AddCase("clone", [Of(Load, FirstArgument), .. FailIf(IfAnyBit, NewNamespaces, ErrorNumber.NotPermitted)]);
        return [.. code, .. FailIf(IfAtLeast, CallNames.Count, CallSupport.Newer.Error)];

        void AddCase(string call, long[] body) => code.AddRange([Of(IfEqual, CallNames.NumberOf(call), 0, body.Length), .. body]);
    }

    private static long[] FailIf(int condition, long value, int error) =>
        [Of(condition, value, 0, 1), Of(Return, Fail + error), Of(Return, Trace)];

    private static long Of(int operation, long value, int skipIfTrue = 0, int skipIfFalse = 0) =>
        (value << 32) + ((long)skipIfFalse << 24) + (skipIfTrue << 16) + operation;
}
