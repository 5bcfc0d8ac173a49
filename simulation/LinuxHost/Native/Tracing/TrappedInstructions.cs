// If the processor can trap cpuid, the simulator hides rdrand and rdseed from programs; SIMGRAPH_TRAP_CPUID=0 switches that off. Without
// the trap, as on many AMD processors and virtual machines, a program that uses those instructions does not repeat, which --twice shows.
// MariaDB, MongoDB, native .NET programs and Node.js run differently with and without the trap. To get the same run of Node.js in both
// cases, set OPENSSL_ia32cap=~0x4000000000000000:~0x40000 in its environment.

using System.Runtime.Intrinsics.X86;

namespace SimGraph.Hosting.Native.Tracing;

/// <summary>Executes the instructions that would reveal the real machine, and therefore fault in a traced process.</summary>
internal sealed class TrappedInstructions
{
    /// <summary>If this variable is 0, <c>cpuid</c> is not trapped, as on a processor that cannot do that.</summary>
    public const string TrapsCpuidVariable = "SIMGRAPH_TRAP_CPUID";

    private readonly bool _trapsCpuid = Environment.GetEnvironmentVariable(TrapsCpuidVariable) != "0";

    /// <summary>Hides the number of the core, its random numbers (<c>rdrand</c>, <c>rdseed</c>) and transactional memory.</summary>
    public static (int Eax, int Ebx, int Ecx, int Edx) Identify(int leaf, int part)
    {
        const int RandomNumbers = 1 << 30, Seeds = 1 << 18, Transactions = (1 << 11) | (1 << 4), CoreNumber = 1 << 22;
        (int eax, int ebx, int ecx, int edx) = X86Base.CpuId(leaf, part);
        return (uint)leaf switch
        {
            1 => (eax, ebx & 0xFF_FFFF, ecx & ~RandomNumbers, edx),
            7 when part == 0 => (eax, ebx & ~(Seeds | Transactions), ecx & ~CoreNumber, edx),
            0xB or 0x1F or 0x8000_0026 => (eax, ebx, ecx, 0),
            0x8000_001E => (0, ebx & ~0xFF, ecx & ~0xFF, edx),
            _ => (eax, ebx, ecx, edx),
        };
    }

    /// <summary>At a SIGSEGV: returns false if it has another cause. The time stamp counter counts the program's nanoseconds.</summary>
    public static bool TryExecute(Tracee tracee, NativeProgram program)
    {
        Span<byte> code = stackalloc byte[3];
        long address = tracee.Registers.Rip;
        if (!tracee.TryRead(address, code) && !tracee.TryRead(address, code[..2]))
        {
            return false;
        }

        ref Registers registers = ref tracee.ChangeRegisters();
        bool hasCoreNumber = code is [0x0F, 0x01, 0xF9];
        if (hasCoreNumber || code is [0x0F, 0x31, _])
        {
            program.Machine.World.Scheduler.Elapse(NativeThread.CallTicks);
            (registers.Rax, registers.Rdx, registers.Rcx) = ((uint)program.Now, program.Now >> 32, hasCoreNumber ? 0 : registers.Rcx);
        }
        else if (code is [0x0F, 0xA2, _])
        {
            // This takes no virtual time, so the trap changes a run only if the program reacts to a hidden feature.
            (int eax, int ebx, int ecx, int edx) = Identify((int)registers.Rax, (int)registers.Rcx);
            (registers.Rax, registers.Rbx, registers.Rcx, registers.Rdx) = ((uint)eax, (uint)ebx, (uint)ecx, (uint)edx);
        }
        else
        {
            return false;
        }

        registers.Rip += hasCoreNumber ? 3 : 2;
        return true;
    }

    /// <summary>Makes <c>cpuid</c> fault if the processor can do that. Each <c>execve</c> undoes it.</summary>
    public void TrapCpuid(Tracee tracee)
    {
        const int SetCpuid = 0x1012;
        _ = _trapsCpuid ? tracee.Call(CallNames.NumberOf("arch_prctl"), SetCpuid, 0) : 0;
    }
}
