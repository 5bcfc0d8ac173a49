// The check reads the original file of an assembly, not what the rewriters have made of it. So its result is the same whether the
// rewritten code comes from a cache or not, and it also covers the members that are only read, even if no run comes to read them.
//
// Reflection would load further assemblies, and so change the run. A gap is no failure, because the other checks still hold. It travels as
// a counter, because counters already add up over runs, processes and sessions, and reach every report.

using System.Diagnostics;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Model.Hooks;

/// <summary>Finds the <see cref="LibraryHook"/>s that cannot attach to the version of a library.</summary>
internal static class HookGaps
{
    private const string Remedy = "Use a version that docs/reference/limits.md lists, or report this one.";

    private static readonly Type[] Tables =
    [
        typeof(CoreHooks), typeof(NetworkHooks), typeof(HostHooks), typeof(WebHooks), typeof(DataHooks), typeof(TestHooks),
        typeof(AspireHooks), typeof(SqlServerHooks),
    ];

    /// <summary>The hooks in the public fields of all tables.</summary>
    public static IReadOnlyList<LibraryHook> All { get; } = ReadTables();

    /// <summary>Returns the gaps that arise when a program loads an assembly.</summary>
    /// <param name="assembly">Its simple name.</param>
    /// <param name="scope">The hooks that are in use.</param>
    /// <param name="pathOf">Returns the file of this or another assembly of the program; null if it has none.</param>
    public static List<CoverageGap> Of(string assembly, HookScope scope, Func<string, string?> pathOf)
    {
        List<CoverageGap> gaps = [];
        IEnumerable<LibraryHook> used = All.Where(hook => (hook.Trigger ?? hook.Assembly) == assembly && (hook.Scope & scope) != 0);
        foreach (IGrouping<string, LibraryHook> library in used.GroupBy(static hook => hook.Assembly))
        {
            if (pathOf(library.Key) is { } path && MissingIn(path, library) is [_, ..] missing)
            {
                missing.RemoveAll(hook => hook.MovedTo.Select(pathOf).OfType<string>().Any(other => MissingIn(other, [hook]) is []));
                gaps.AddRange(Describe(missing, VersionOf(path)));
            }
        }

        return gaps;
    }

    /// <summary>The version of the package, without its commit. That of the assembly is often only the major version.</summary>
    public static string VersionOf(string path) => FileVersionInfo.GetVersionInfo(path).ProductVersion?.Split('+', ' ')[0] ?? "0.0";

    private static List<LibraryHook> MissingIn(string path, IEnumerable<LibraryHook> hooks)
    {
        using var image = new PEReader(File.OpenRead(path));
        var metadata = new LibraryMetadata(image.GetMetadataReader());
        return [.. hooks.Where(hook => !metadata.Has(hook))];
    }

    private static IEnumerable<CoverageGap> Describe(List<LibraryHook> missing, string version)
    {
        Version? release = Version.TryParse(version.Split('-')[0], out Version? parsed) ? parsed : null;
        IEnumerable<LibraryHook> needed = missing.Where(hook => release is null || hook.Since is null || release >= hook.Since);
        foreach (IGrouping<string, LibraryHook> loss in needed.GroupBy(static hook => hook.Loss))
        {
            string members = string.Join(", ", loss.Select(static hook => hook.Title).Distinct());
            string reason = $"{loss.Key}, because {loss.First().Assembly} {version} lacks {members}.";
            yield return new CoverageGap(GapKind.NotTried, reason, Remedy);
        }
    }

    private static List<LibraryHook> ReadTables()
    {
        List<LibraryHook> all = [];
        foreach (FieldInfo field in Tables.SelectMany(static table => table.GetFields(BindingFlags.Public | BindingFlags.Static)))
        {
            object? value = field.GetValue(null);
            all.AddRange(value as LibraryHook[] ?? [(LibraryHook)value!]);
        }

        return all;
    }
}
