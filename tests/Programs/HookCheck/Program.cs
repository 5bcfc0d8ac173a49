// Each argument is a folder with the assemblies of one version of some libraries. Fails if a hook cannot attach to one of them, or if a
// hooked library is in none, so that a new hook cannot escape the check.

using SimGraph.Hosting.Model.Hooks;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Hooks;

HashSet<LibraryHook> untried = [.. HookGaps.All];
int failures = 0;
foreach (string folder in args)
{
    string? PathOf(string assembly) => Path.Join(folder, $"{assembly}.dll") is var path && File.Exists(path) ? path : null;
    bool IsInFolder(LibraryHook hook) => PathOf(hook.Assembly) is not null && PathOf(hook.Trigger ?? hook.Assembly) is not null;

    LibraryHook[] hooks = [.. HookGaps.All.Where(IsInFolder)];
    untried.ExceptWith(hooks);
    IEnumerable<string> loaded = hooks.Select(static hook => hook.Trigger ?? hook.Assembly).Distinct();
    CoverageGap[] gaps = [.. loaded.SelectMany(assembly => HookGaps.Of(assembly, HookScope.All, PathOf))];
    bool isSound = gaps is [] && hooks is not [];
    failures += isSound ? 0 : 1;
    Console.WriteLine($"{(isSound ? "ok" : "FAILED")} {Path.GetFileName(folder)}: {hooks.Length} hooks");
    Array.ForEach(gaps, static gap => Console.WriteLine($"  Not checked: {gap.Reason}"));
}

foreach (string assembly in untried.Select(static hook => hook.Assembly).Distinct())
{
    failures++;
    Console.WriteLine($"FAILED: no folder has {assembly}, together with the assembly that uses it");
}

return failures == 0 ? 0 : 1;
