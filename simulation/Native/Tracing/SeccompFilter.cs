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
    private const uint Kill = 0x8000_0000;

    /// <summary>Returns the instructions of a classic BPF program.</summary>
    public static long[] Create()
    {
        const int Number = 0, Architecture = 4, FirstArgument = 16, MapFlags = 40, MapDescriptor = 48, Anonymous = 0x20;
        const uint X64 = 0xC000_003E;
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

        AddCase("mmap", [Of(Load, MapFlags), Of(IfAnyBit, Anonymous, 3, 0), Of(Load, MapDescriptor), .. allowIfReal]);
        return [.. code, Of(Return, Trace)];

        void AddCase(string call, long[] body) => code.AddRange([Of(IfEqual, CallNames.NumberOf(call), 0, body.Length), .. body]);
    }

    private static long Of(int operation, long value, int skipIfTrue = 0, int skipIfFalse = 0) =>
        (value << 32) + ((long)skipIfFalse << 24) + (skipIfTrue << 16) + operation;
}
