using Mono.Cecil;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Driver.Regressions;

/// <summary>Reads the declarations of tests from their assembly, because a recording has only their names.</summary>
internal sealed class CompiledTests : IDisposable
{
    private readonly DefaultAssemblyResolver _resolver = new();
    private readonly ModuleDefinition[] _own;

    public CompiledTests(string assembly)
    {
        string folder = Path.GetDirectoryName(assembly)!;
        Array.ForEach(_resolver.GetSearchDirectories(), _resolver.RemoveSearchDirectory);
        _resolver.AddSearchDirectory(folder);
        _own =
        [
            .. OwnAssemblies.Of(assembly).Select(name => Path.Join(folder, $"{name}.dll")).Prepend(assembly).Distinct()
                .Select(path => ModuleDefinition.ReadModule(path, new ReaderParameters { AssemblyResolver = _resolver })),
        ];
    }

    public static string ClassOf(string test) => test[..Math.Max(0, test.LastIndexOf('.'))];

    /// <summary>The methods that a test calls. The code of an async method is in its state machine.</summary>
    public static IEnumerable<MethodReference> CalledBy(MethodDefinition test) =>
        test.DeclaringType.NestedTypes.Where(type => type.Name.StartsWith($"<{test.Name}>", StringComparison.Ordinal))
            .SelectMany(static machine => machine.Methods).Append(test).Where(static method => method.HasBody)
            .SelectMany(static method => method.Body.Instructions, static (_, instruction) => instruction.Operand)
            .OfType<MethodReference>();

    /// <summary>The names of the members of a class, and of those that it inherits.</summary>
    public string[] MembersOf(string type) =>
    [
        .. Lineage(type).SelectMany(static one => one.Methods.Concat<IMemberDefinition>(one.Properties).Concat(one.Fields))
            .Select(static member => member.Name),
    ];

    /// <summary>The names that may hide a root namespace within a class, as <c>Shop.NUnit</c> hides <c>NUnit</c>.</summary>
    public HashSet<string> InnerNames(string type) =>
    [
        .. MembersOf(type),
        .. _own.SelectMany(static module => module.GetTypes()).SelectMany(static one => one.FullName.Split('.', '/').Skip(1)),
    ];

    /// <summary>Returns null if its class has no such method. An overload without attributes is no test.</summary>
    public MethodDefinition? MethodOf(string test) => Lineage(ClassOf(test)).SelectMany(static type => type.Methods)
        .FirstOrDefault(method => $"{ClassOf(test)}.{method.Name}" == test && CSharpText.WrittenAttributesOf(method).Any());

    public void Dispose()
    {
        Array.ForEach(_own, static module => module.Dispose());
        _resolver.Dispose();
    }

    private IEnumerable<TypeDefinition> Lineage(string? name)
    {
        while (name is not null && _own.Select(module => module.GetType(name.Replace('+', '/'))).FirstOrDefault(IsFound) is { } type)
        {
            yield return type;
            name = type.BaseType?.GetElementType().FullName;
        }

        static bool IsFound(TypeDefinition? type) => type is not null;
    }
}
