// A native call is refused unless it is listed as harmless, and some of those read the real computer: its clock, or the status of a file.
// So each public way to such a call needs a detour. These tests walk the patched copy of .NET, and compare what they find with the lists
// beside them, which give a reason for each entry. A new version of .NET fails here when it adds a way, or a setting of the whole process.

using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using Mono.Cecil;
using SimGraph.Simulation.Kernel.Interception;
using Xunit;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>No public method of .NET reaches the real computer or the real process without a detour, a refusal or a known reason.</summary>
[LinuxOnly("other systems have other native calls")]
public sealed partial class SurfaceTests(SurfaceTests.Framework framework) : IClassFixture<SurfaceTests.Framework>
{
    [Fact]
    public void Each_public_way_to_the_operating_system_has_a_detour_or_a_refusal()
    {
        HashSet<string> known = Read("native-ways.txt");
        ILookup<string, MethodDefinition> calls = framework.Methods.Where(MayReachSystem)
            .ToLookup(static call => call.PInvokeInfo.EntryPoint.Replace("SystemNative_", "", StringComparison.Ordinal));

        Compare(known, calls.SelectMany(call => known.Contains($"{call.Key}: *") ? [$"{call.Key}: *"]
            : framework.FindPublicCallers(call).Select(caller => $"{call.Key}: {NameOf(caller)}")));
    }

    [Fact]
    public void Each_setting_of_the_whole_process_belongs_to_the_simulated_one() => Compare(
        Read("shared-settings.txt"),
        from method in framework.Methods
        where method is { IsStatic: true, IsPublic: true, DeclaringType.IsPublic: true } && ChangesSetting().IsMatch(method.Name)
        where method.Module.GetType(PatchedFiles.BridgeType)?.Fields.Any(static one => one.Name == PatchedFiles.StaticsMark) is not true
        where UsesStaticField(method, depth: 2)
        select $"{method.DeclaringType.Name}: {method.Name}");

    [GeneratedRegex("^(set_|add_|Set[A-Z]|Register|Add[A-Z]|Enable)")]
    private static partial Regex ChangesSetting();

    // A guarded call has been renamed. The libraries that only compute can still be given a file or a socket.
    private static bool MayReachSystem(MethodDefinition call) => call.PInvokeInfo is { Module.Name: not "QCall" and var library }
        && !call.Name.Contains(">n__", StringComparison.Ordinal)
        && (library == "libSystem.Native" || NamesResource().IsMatch(call.PInvokeInfo.EntryPoint));

    [GeneratedRegex("File|Fd|Socket|Director|Path|Random")]
    private static partial Regex NamesResource();

    private static bool HasDetour(MethodDefinition method) =>
        method.Body.Instructions.Any(static one => one.Operand is FieldReference { Name: PatchedFiles.RunField });

    private static bool UsesStaticField(MethodDefinition method, int depth) => depth > 0 && method.HasBody && !HasDetour(method)
        && method.Body.Instructions.Any(one => one.Operand switch
        {
            FieldDefinition { IsStatic: true } field => field.Name is ['s' or '_', ..] or ['<', not '>', ..],
            MethodDefinition { IsStatic: true } called => called.DeclaringType.Name != "SR" && UsesStaticField(called, depth - 1),
            _ => false,
        });

    private static string NameOf(MethodReference method) => $"{method.DeclaringType.Name}.{method.Name}";

    // A line is "SUBJECT...: MEMBER...".
    private static HashSet<string> Read(string list) =>
    [
        .. from line in File.ReadLines(RepositoryFiles.Find("tests", "Interception", "Conformance", list))
           where line is [not '#', ..]
           from subject in line.Split(": ")[0].Split(' ')
           from member in line.Split(": ")[1].Split(' ')
           select $"{subject}: {member}",
    ];

    private static void Compare(HashSet<string> known, IEnumerable<string> all)
    {
        HashSet<string> found = [.. all];
        static string Lines(IEnumerable<string> entries) => string.Concat(entries.Order(StringComparer.Ordinal)
            .GroupBy(static entry => entry.Split(": ")[0], static entry => entry.Split(": ")[1])
            .Select(static group => $"{group.Key}: {string.Join(' ', group)}\n"));
        Assert.True(
            found.SetEquals(known),
            $"Add a detour for these, or list them with a reason:\n{Lines(found.Except(known))}"
            + $"Remove these from the list:\n{Lines(known.Except(found))}");
    }

    /// <summary>The methods of the patched .NET, and who calls them.</summary>
    public sealed class Framework : IDisposable
    {
        private readonly ModuleDefinition[] _modules =
            Array.ConvertAll(Directory.GetFiles(RuntimeEnvironment.GetRuntimeDirectory(), "*.dll"), ModuleDefinition.ReadModule);

        internal IEnumerable<MethodDefinition> Methods =>
            _modules.SelectMany(static module => module.GetTypes()).SelectMany(static type => type.Methods);

        // Only an assembly with native calls has internal ways to them.
        private ILookup<MethodDefinition, MethodDefinition> Callers => field ??= Methods
            .Where(static method => method is { HasBody: true, Module.HasModuleReferences: true })
            .SelectMany(CalledBy, static (caller, called) => (caller, called)).ToLookup(static one => one.called, static one => one.caller);

        public void Dispose() => Array.ForEach(_modules, static module => module.Dispose());

        /// <summary>Returns the nearest callers that another assembly or a virtual call can reach, unless the way has a detour.</summary>
        internal IEnumerable<MethodDefinition> FindPublicCallers(IEnumerable<MethodDefinition> calls)
        {
            (HashSet<MethodDefinition> seen, Stack<MethodDefinition> open) = ([], new(calls));
            while (open.TryPop(out MethodDefinition? method))
            {
                foreach (MethodDefinition caller in Callers[method].Where(caller => seen.Add(caller) && !HasDetour(caller)))
                {
                    if (IsEntry(caller))
                    {
                        yield return caller;
                    }
                    else
                    {
                        open.Push(caller);
                    }
                }
            }
        }

        // A static constructor of .NET runs for the real process. The methods of a state machine belong to the method that starts it.
        private static bool IsEntry(MethodDefinition method) => method.DeclaringType.Name[0] != '<'
            && (method.IsVirtual || ((method.IsPublic || method.IsFamily) && IsVisible(method.DeclaringType)));

        private static bool IsVisible(TypeDefinition type) => type.IsPublic || (type.IsNestedPublic && IsVisible(type.DeclaringType));

        private static IEnumerable<MethodDefinition> CalledBy(MethodDefinition caller) => caller.Body.Instructions
            .Select(static one => one.Operand).OfType<MethodReference>().Where(called => called.DeclaringType.Scope == caller.Module)
            .Select(static called => called.Resolve()).OfType<MethodDefinition>()
            .Concat(caller.DeclaringType.NestedTypes.Where(type => type.Name.StartsWith($"<{caller.Name}>", StringComparison.Ordinal))
                .SelectMany(static machine => machine.Methods));
    }
}
