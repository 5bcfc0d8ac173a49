using System.Text.Json;
using BenchmarkDotNet.Attributes;
using SimGraph.Http.Json;
using SimGraph.Runtime;

namespace SimGraph.Benchmarks;

/// <summary>Parses the body of an HTTP request into graph operations.</summary>
public class CommandJsonBenchmarks
{
    private const int Operations = 4;

    private static readonly byte[] Body = """
        {"operations":[
            {"create-node":{"labels":["person"],"properties":{"name":"Ada","born":1815}}},
            {"create-node":{"labels":["person","author"],"properties":{"name":"Charles"}}},
            {"create-edge":{"from":"#0","to":"#1","type":"knows","properties":{"since":1833}}},
            {"set-node-property":{"node":"8192","key":"friends","value":2}}]}
        """u8.ToArray();

    [Benchmark]
    public int Read()
    {
        using JsonDocument document = JsonText.Parse(Body);
        int operations = CommandJson.Read(document.RootElement).Operations.Length;
        Invariant.Check(operations == Operations, "each operation is read");
        return operations;
    }
}
