namespace SimGraph.Soak.Tools.Bench.Storage;

[Flags]
internal enum StorageBenchParts
{
    None = 0,

    Logs = 1,

    Stores = 2,
}
