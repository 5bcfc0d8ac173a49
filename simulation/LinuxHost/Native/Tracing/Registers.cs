using System.Runtime.InteropServices;

namespace SimGraph.Hosting.Native.Tracing;

/// <summary>The <c>user_regs_struct</c> of x64.</summary>
[StructLayout(LayoutKind.Sequential, Size = 27 * sizeof(long))]
internal struct Registers
{
    /// <summary>The value of <see cref="Call"/> with which the kernel neither executes nor restarts a call.</summary>
    public const long NoCall = -1;

    /// <summary>The length of the <c>syscall</c> instruction.</summary>
    public const int CallBytes = 2;

    public long R15, R14, R13, R12, Rbp, Rbx, R11, R10, R9, R8, Rax, Rcx, Rdx, Rsi, Rdi, Call, Rip, Cs, Flags, Rsp;

    public void SetArguments(ReadOnlySpan<long> values)
    {
        Span<long> all = [0, 0, 0, 0, 0, 0];
        values.CopyTo(all);
        (Rdi, Rsi, Rdx, R10, R8, R9) = (all[0], all[1], all[2], all[3], all[4], all[5]);
    }
}
