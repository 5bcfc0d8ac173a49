namespace SimGraph.Hosting.Native;

/// <summary>The handlers of all simulated system calls.</summary>
internal static class AllCalls
{
    public static CallTable Table { get; } = Create();

    private static CallTable Create()
    {
        var table = new CallTable();
        Descriptors.DescriptorCalls.Register(table);
        Sockets.SocketCalls.Register(table);
        Processes.ProcessSystemCalls.Register(table);
        Files.FileSystemCalls.Register(table);
        return table;
    }
}
