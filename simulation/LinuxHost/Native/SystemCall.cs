namespace SimGraph.Hosting.Native;

/// <summary>A trapped system call: its thread, its number and its six arguments.</summary>
internal readonly record struct SystemCall(NativeThread Thread, long Number, long A, long B, long C, long D, long E, long F)
{
    /// <summary>The result of a handler that leaves the call to the real kernel.</summary>
    public const long Real = long.MinValue;

    /// <summary>The result of a handler whose call the thread makes again, after any signal handler.</summary>
    public const long Restart = long.MinValue + 1;

    public NativeProcess Process => Thread.Process;

    public NativeProgram Program => Thread.Process.Program;
}
