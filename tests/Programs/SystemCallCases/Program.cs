// The differential suite of system calls: OracleTests runs `dotnet` with this program on the real kernel and as a native machine, and
// requires the same output. The arguments are an empty folder and optional prefixes of case names, such as `PipeCases.`.
//
// To add a case, add a public static method to a class whose name ends with "Cases". Each case has its own process and its own empty
// working folder. It prints only what Linux guarantees: no descriptor, id, port or time, and nothing that depends on the user, the file
// system or the machine's speed.

using System.Reflection;

IEnumerable<(string Name, MethodInfo Method)> cases = Assembly.GetExecutingAssembly().GetTypes()
    .Where(static type => type.Name.EndsWith("Cases", StringComparison.Ordinal))
    .SelectMany(static type => type.GetMethods(BindingFlags.Public | BindingFlags.Static))
    .Select(static method => (Name: $"{method.DeclaringType!.Name}.{method.Name}", method))
    .Where(one => args.Length == 1 || args.Skip(1).Any(prefix => one.Name.StartsWith(prefix, StringComparison.Ordinal)))
    .OrderBy(static one => one.Name, StringComparer.Ordinal);
Must("umask", 0x12);
foreach ((string name, MethodInfo method) in cases)
{
    Print($"== {name}");
    Must("mkdir", $"{args[0]}/{name}", FolderMode);
    Must("chdir", $"{args[0]}/{name}");
    if (StatusOf(Fork(method.CreateDelegate<Action>())) is not 0 and var status)
    {
        Print($"!! wait status {status}");
    }
}
