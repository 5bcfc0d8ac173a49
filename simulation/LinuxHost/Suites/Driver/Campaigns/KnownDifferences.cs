using Mono.Cecil;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Reports;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>Names the documented differences of the simulator that a test meets, from its failure and the methods that it calls.</summary>
internal static class KnownDifferences
{
    public const string Region = "tests have UTC and the invariant culture, and this one passes with others: see --time-zone and --culture";

    private const int MethodsMax = 50;

    // A sign is a part of the failure's message, or of the full name of a called method.
    private static readonly (string Difference, string[] Signs)[] Table =
    [
        ("the repository is at /app", ["'/app/", "\"/app", "'/app'"]),
        ("stack traces lack most frames of .NET and of packages", ["Diagnostics.StackTrace::", "StackFrame::", "::get_StackTrace"]),
        ("the heap is shared with the simulator", ["GC::GetTotalMemory", "GC::GetGCMemoryInfo", "GC::CollectionCount", "NoGCRegion"]),
        ("collectible load contexts stay in memory", ["AssemblyLoadContext::Unload"]),
        ("referenced assemblies count as loaded from the start", ["AppDomain::GetAssemblies", "AppDomain::add_AssemblyLoad"]),
        ("the process is not the usual test host", ["Diagnostics.Process::", "::get_ProcessPath", "Assembly::GetEntryAssembly"]),
        ("file modes are not enforced", ["UnixFileMode", "FileInfo::set_IsReadOnly", "File::SetAttributes"]),
        ("reading a file does not change its access time", ["LastAccessTime"]),
        ("a machine has one disk of 16 GiB", ["DriveInfo::"]),
        ("the buffer sizes of sockets have no effect", ["::set_SendBufferSize", "::set_ReceiveBufferSize"]),
        ("a machine has one IPv4 address, and localhost is only 127.0.0.1", ["NetworkInterface::", "Dns::GetHost"]),
        ("multicast is not supported", ["MulticastGroup", "MulticastOption"]),
        ("one thread runs at a time, and idle workers never retire", ["::GetCurrentProcessorId", "ThreadPool::get_ThreadCount"]),
        ("the date is not today's", ["DateTime::get_Today", "DateTime::get_Year", "DateTimeOffset::get_Year"]),
        ("computing takes almost no virtual time", ["Stopwatch::", "::get_TickCount", "RegexMatchTimeoutException"]),
    ];

    /// <summary>Completes the findings of the tests that always fail.</summary>
    public static void AddTo(TestFinding[] findings, string assembly)
    {
        int[] failing = [.. Enumerable.Range(0, findings.Length).Where(index => findings[index].Rank == FindingRank.AlwaysFails)];
        using ModuleDefinition? module = failing is [] || !File.Exists(assembly) ? null : ModuleDefinition.ReadModule(assembly);
        foreach (int index in failing.Where(index => findings[index].Differences is []))
        {
            string evidence = string.Join('\n', CallsOf(module, findings[index].Run.Tests[0]).Append(findings[index].Result.Message));
            IEnumerable<string> met = Table.Where(row => row.Signs.Any(sign => evidence.Contains(sign, StringComparison.Ordinal)))
                .Select(static row => row.Difference);
            findings[index] = findings[index] with { Differences = [.. findings[index].Result.Differences, .. met] };
        }
    }

    // Follows the calls within the test assembly, the nearest first.
    private static IEnumerable<string> CallsOf(ModuleDefinition? module, TestMethod test)
    {
        List<MethodDefinition> methods = [];
        for (TypeDefinition? type = module?.GetType(test.Class.Replace('+', '/')); type is not null; type = Local(type.BaseType))
        {
            methods.AddRange(type.Methods.Where(method => method.Name == test.Method));
        }

        for (int next = 0; next < Math.Min(methods.Count, MethodsMax); next++)
        {
            MethodDefinition method = methods[next];
            MethodReference[] called = [.. method.Body?.Instructions.Select(static one => one.Operand).OfType<MethodReference>() ?? []];
            IEnumerable<MethodDefinition> stateMachine = method.DeclaringType.NestedTypes
                .Where(type => type.Name.StartsWith($"<{method.Name}>", StringComparison.Ordinal)).SelectMany(static type => type.Methods);
            methods.AddRange([.. stateMachine.Concat(called.OfType<MethodDefinition>()).Except(methods)]);
            foreach (MethodReference callee in called)
            {
                yield return callee.FullName;
            }
        }
    }

    private static TypeDefinition? Local(TypeReference? type) => type?.GetElementType() as TypeDefinition;
}
