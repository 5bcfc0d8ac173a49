// A signal frame holds the whole state of a thread, so a new thread in a forked process only has to return from it. No C# can run while
// the threads of the runtime are stopped, so the handler is machine code for x64. It uses no stack.

using System.Runtime.InteropServices;
using SimGraph.Hosting.Native.Tracing;

namespace SimGraph.Hosting.Native.Snapshots;

/// <summary>The signal handler that forks this process after all its threads have entered it. It stays installed.</summary>
internal sealed unsafe class ForkHandler
{
    /// <summary>A real-time signal that neither the C library nor the runtime uses.</summary>
    public const int Signal = 41;

    public const int ThreadsMax = 1000;

    private const int Page = SharedPages.PageBytes;

    // The variables, and from offset 64 a record of 16 bytes for each thread.
    private const int DataBytes = 8 * Page;

    private static readonly string[] Code =
    [
        // start: records the frame and the thread pointer. A thread was asleep if its call will restart, or returns EINTR.
        "488D1DF90F0000 4889D4 B810000000",         // lea rbx, [next page]; mov rsp, rdx; mov eax, 16
        "F00FC14304 64488B0C2500000000 4889640340", // lock xadd [Recorded], eax; mov rcx, fs:0; mov [rbx + rax + 64], rsp
        "48894C0348 488B842498000000",              // mov [rbx + rax + 72], rcx; mov rax, [rsp + 152]
        "482B8424A8000000 4883F802 7415",           // sub rax, [rsp + 168]; cmp rax, 2; je parked
        "488B8C2490000000 4883C104 4809C8 7404",    // mov rcx, [rsp + 144]; add rcx, 4; or rax, rcx; jz parked
        "F0FF430C",                                 // lock inc [Awake]

        // parked: the main thread leads, because PR_SET_PDEATHSIG follows the forking thread.
        "F0FF4B08 B8BA000000 0F05",                 // lock dec [Missing]; mov eax, 186; syscall
        "3B4310 7423",                              // cmp eax, [Main]; je lead

        // wait: futex wait, until the process is thawed.
        "4889DF BE80000000 BA01000000 4531D2",      // mov rdi, rbx; mov esi, 128; mov edx, 1; xor r10d, r10d
        "B8CA000000 0F05",                          // mov eax, 202; syscall
        "833B00 75E4",                              // cmp [Frozen], 0; jne wait

        // resume: rt_sigreturn.
        "B80F000000 0F05",                          // mov eax, 15; syscall

        // lead: waits for the other threads for 2,000 pauses.
        "BDD0070000",                               // mov ebp, 2000

        // gather: nanosleep, and then fork if only the caller was awake.
        "488D7B30 31F6 B823000000 0F05",            // lea rdi, [Pause]; xor esi, esi; mov eax, 35; syscall
        "FFCD 741A 837B0800 75E9 837B0C01 750E",    // dec ebp; jz thaw; cmp [Missing], 0; jne gather; cmp [Awake], 1; jne thaw
        "B839000000 0F05",                          // mov eax, 57; syscall
        "894320 85C0 7419",                         // mov [Template], eax; test eax, eax; jz template

        // thaw: futex wake.
        "832300 4889DF BE81000000 BAFFFFFF7F",      // and [Frozen], 0; mov rdi, rbx; mov esi, 129; mov edx, 0x7fffffff
        "B8CA000000 0F05",                          // mov eax, 202; syscall
        "EBB0",                                     // jmp resume

        // template: ends with its parent, and closes the socket of that parent.
        "BF01000000 BE09000000 B89D000000 0F05",    // mov edi, 1; mov esi, 9; mov eax, 157; syscall
        "8B7B1C B803000000 0F05",                   // mov edi, [OtherSocket]; mov eax, 3; syscall

        // serve: read a command, fork, wait4, and write the status.
        "8B7B18 488D7324 BA04000000 31C0 0F05",     // mov edi, [Socket]; lea rsi, [Status]; mov edx, 4; xor eax, eax; syscall
        "85C0 7E2C B839000000 0F05",                // test eax, eax; jle exit; mov eax, 57; syscall
        "85C0 7821 742B 89C7 31D2 4531D2",          // test eax, eax; js exit; jz copy; mov edi, eax; xor edx, edx; xor r10d, r10d
        "B83D000000 0F05",                          // mov eax, 61; syscall
        "8B7B18 BA04000000 B801000000 0F05",        // mov edi, [Socket]; mov edx, 4; mov eax, 1; syscall
        "EBC0",                                     // jmp serve

        // exit: exit_group.
        "BF01000000 B8E7000000 0F05",               // mov edi, 1; mov eax, 231; syscall

        // copy: ends with its parent.
        "BF01000000 BE09000000 B89D000000 0F05",    // mov edi, 1; mov esi, 9; mov eax, 157; syscall
        "8B6B04",                                   // mov ebp, [Recorded]

        // next: clones a thread for each record, and then thaws them all.
        "BF000F3D00 488B742B30 4C8B442B38",         // mov edi, 0x3d0f00; mov rsi, [rbx + rbp + 48]; mov r8, [rbx + rbp + 56]
        "8B5314 4C01C2 4989D2 B838000000 0F05",     // mov edx, [IdOffset]; add rdx, r8; mov r10, rdx; mov eax, 56; syscall
        "85C0 78BD 0F84F0FEFFFF 83ED10 75D2",       // test eax, eax; js exit; jz wait; sub ebp, 16; jnz next
        "832300 4889DF BE81000000 BAFFFFFF7F",      // and [Frozen], 0; mov rdi, rbx; mov esi, 129; mov edx, 0x7fffffff
        "B8CA000000 0F05",                          // mov eax, 202; syscall

        // idle: pause. /proc/self would be empty if the first thread ended.
        "B822000000 0F05",                          // mov eax, 34; syscall
        "EBF7",                                     // jmp idle
    ];

    private readonly long _address;

    /// <exception cref="TracingException">The system does not permit it.</exception>
    public ForkHandler()
    {
        const int ReadWrite = 3, ReadExecute = 5, PrivateAnonymous = 0x22;
        const long HasInfo = 4, HasRestorer = 0x400_0000, Restarts = 0x1000_0000, BlocksAll = -1;
        _address = RealKernel.Require("mmap", 0, Page + DataBytes, ReadWrite, PrivateAnonymous, -1);
        byte[] code = Convert.FromHexString(string.Concat(Code).Replace(" ", string.Empty, StringComparison.Ordinal));
        code.CopyTo(new Span<byte>((void*)_address, Page));
        RealKernel.Require("mprotect", _address, Page, ReadExecute);
        long* action = stackalloc long[] { _address, HasInfo | HasRestorer | Restarts, _address, BlocksAll };
        RealKernel.Require("rt_sigaction", Signal, (long)action, 0, sizeof(ulong));
    }

    public ref Variables State => ref *(Variables*)(_address + Page);

    /// <summary>The code contains the offsets of these fields.</summary>
    [StructLayout(LayoutKind.Sequential)]
    internal struct Variables
    {
        public int Frozen, Recorded, Missing, Awake, Main, IdOffset, Socket, OtherSocket, Template, Status;
        public long Unused, PauseSeconds, PauseNanoseconds;
    }
}
