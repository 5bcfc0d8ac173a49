using System.Runtime.InteropServices;

namespace SimGraph.SystemCallCases;

internal static unsafe class MemoryCases
{
    private const int Page = 4096, CanRead = 1, CanReadAndWrite = 3, Shared = 1, Private = 2, Anonymous = 0x20;
    private const int Wait = 0, Wake = 1, WaitUntil = 9, InProcess = 128;

    public static void MappedFilesAgreeWithReadsAndWrites()
    {
        const int Synchronously = 4;
        long file = Create("file", "abcd");
        byte* shared = Map(Shared, file), copy = Map(Private, file);
        copy[0] = (byte)'p';
        shared[1] = (byte)'s';
        Show(Call("msync", (long)shared, Page, Synchronously));
        Show(Read(file));
        Must("pwrite64", file, "w", 1, 2);
        Show((shared[0], shared[2], shared[4], copy[0]));
        shared[3] = (byte)'u';
        Show(Call("munmap", (long)shared, Page));
        Show(Read(Must("open", "file", ReadOnly)));
        Show(Call("mmap", 0, Page, CanReadAndWrite, Shared, Must("open", "file", ReadOnly), 0));
        Show(Call("mmap", 0, Page, CanRead, Shared, file, 1));
        Show(Call("mmap", 0, Page, CanRead, Shared, Pipe().Reader, 0));
        Show(Call("mmap", 0, Page, CanRead, Shared, NeverOpened, 0));
    }

    public static void ChildrenShareMemory()
    {
        long memory = Must("memfd_create", "memory", 0);
        Show(Call("ftruncate", memory, 3));
        byte* anonymous = Map(Shared | Anonymous, -1), own = Map(Private | Anonymous, -1), named = Map(Shared, memory);
        StatusOf(Fork(() => anonymous[0] = own[0] = Map(Shared, memory)[1] = (byte)'c'));
        Show((anonymous[0], own[0], named[1], Read(memory)));
    }

    public static void SegmentsCountTheirUsers()
    {
        const int Remove = 0, Describe = 2, SizeField = 6, UsersField = 11;
        long segment = Must("shmget", 0, 100, 0x180);
        byte* memory = (byte*)Must("shmat", segment, 0, 0);
        Show(Call("shmctl", segment, Remove, 0));
        long[] status = new long[14];
        StatusOf(Fork(() =>
        {
            memory[0] = 7;
            Show((Call("shmctl", segment, Describe, status), status[SizeField], status[UsersField]));
        }));
        Show((Call("shmctl", segment, Describe, status), status[UsersField], memory[0]));
        Show(Call("shmdt", (long)memory));
        Show(Call("shmdt", (long)memory));
        Show(Call("shmctl", segment, Describe, status));
    }

    public static void FutexesWaitAndWake()
    {
        long word = (long)Map(Shared | Anonymous, -1);
        Show(Call("futex", word, Wait, 1, 0));
        Show(Call("futex", word, Wait | InProcess, 0, Longs(0, Millisecond)));
        Show(Call("futex", word, WaitUntil, 0, Longs(0, 1), 0, -1));
        Show(Call("futex", word, WaitUntil, 0, 0, 0, 0));
        Show(Call("futex", word + 1, Wait, 0, 0));
        Show(Call("futex", word, Wake, 1));
        long child = Fork(() => Show(Call("futex", word, Wait, 0, 0)));
        while (Must("futex", word, Wake, 1) == 0)
        {
            Must("sched_yield");
        }

        Show(StatusOf(child));
    }

    public static void ThreadsShareDescriptors()
    {
        (long reader, long writer) = Pipe();
        long process = Must("getpid");
        var thread = new Thread(() => Write(writer, $"{Call("getpid") == process} {Call("gettid") == process}"));
        thread.Start();
        Show(Read(reader));
        thread.Join();
    }

    public static void TouchedPagesAreResident()
    {
        byte* page = Map(Private | Anonymous, -1);
        byte[] vector = [0, 8];
        page[0] = 1;
        Show((Call("mincore", (long)page, 1, vector), vector[0] & 1, vector[1]));
        Show(Call("mincore", (long)page + 1, 1, vector));
        Show(Call("mincore", 0, Page, vector));
    }

    public static void SharedMemoryHasItsOwnDevice()
    {
        long[] memory = new long[18], disk = new long[18];
        Show((Call("stat", "/dev/shm", memory), Call("stat", "/", disk), memory[0] == disk[0]));
    }

    public static void SpinLoopsLetOthersRun()
    {
        byte* turn = Map(Shared | Anonymous, -1);
        long child = Fork(() => Pass(1));
        Pass(0);
        Pass(2);
        Show((StatusOf(child), *turn));

        void Pass(byte own)
        {
            while (Volatile.Read(ref *turn) != own)
            {
            }

            Volatile.Write(ref *turn, (byte)(own + 1));
        }
    }

    public static void RandomDeviceOfCpp()
    {
        const string Type = "_ZNSt13random_device", OfString = "ERKNSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEE";
        nint library = NativeLibrary.Load("libstdc++.so.6");
        var initialize = (delegate* unmanaged<long, long, void>)NativeLibrary.GetExport(library, $"{Type}7_M_init{OfString}");
        var next = (delegate* unmanaged<long, int>)NativeLibrary.GetExport(library, $"{Type}9_M_getvalEv");
        long device = AddressOf(new byte[2 * Page]);
        initialize(device, AddressOf(Longs(AddressOf("default"), 7, 7, 0)));
        int[] values = [next(device), next(device), next(device)];

        // What a program reads becomes part of the hash of its run.
        (long reader, long writer) = Pipe();
        Show((Call("write", writer, values, 12), Call("read", reader, values, 12), values.Distinct().Count() > 1));
    }

    private static byte* Map(int flags, long file) => (byte*)Must("mmap", 0, Page, CanReadAndWrite, flags, file, 0);
}
