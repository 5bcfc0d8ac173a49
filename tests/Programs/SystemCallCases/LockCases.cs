namespace SimGraph.SystemCallCases;

internal static class LockCases
{
    private const int Shared = 1, Alone = 2, AtOnce = 4;
    private const int GetLock = 5, SetLock = 6, WaitForLock = 7, ReadLock = 0, WriteLock = 1, NoLock = 2;

    public static void WholeFileLocksBelongToTheOpenFile()
    {
        long first = Create("file"), second = Create("file"), copy = Must("dup", first);
        Show(Call("flock", first, Shared));
        Show(Call("flock", second, Shared | AtOnce));
        Show(Call("flock", second, Alone | AtOnce));
        Show(Call("flock", copy, Alone | AtOnce));
        Must("close", first);
        Show(Call("flock", second, Shared | AtOnce));
        Must("close", copy);
        Show(Call("flock", second, Alone | AtOnce));
        Show(Call("flock", second, 0));
    }

    public static void RecordLocksBelongToTheProcess()
    {
        long file = Create("file"), parent = Must("getpid");
        Show(Call("fcntl", file, SetLock, Range(WriteLock, 10, 20)));
        Show(Call("fcntl", file, SetLock, Range(ReadLock, 15, 5)));
        Show(Call("fcntl", file, SetLock, Range(NoLock, 25, 5)));
        StatusOf(Fork(() =>
        {
            Show(Call("fcntl", file, SetLock, Range(ReadLock, 14, 2)));
            Show(Call("fcntl", file, SetLock, Range(ReadLock, 15, 5)));
            Show(Call("fcntl", file, SetLock, Range(WriteLock, 25, 0)));
            long[] conflict = Range(WriteLock, 0, 12);
            Show(Call("fcntl", file, GetLock, conflict));
            Show((conflict[0], conflict[1], conflict[2], conflict[3] == parent));
        }));
        long waiter = Fork(() => Show(Call("fcntl", file, WaitForLock, Range(WriteLock, 0, 0))));
        Must("close", Create("file"));
        Show(StatusOf(waiter));
        Show(Call("fcntl", Must("open", "file", ReadOnly), SetLock, Range(WriteLock, 0, 0)));
    }

    private static long[] Range(int type, long start, long length) => [type, start, length, 0];
}
