using Mono.Cecil;

namespace SimGraph.Soak.Tools.Mutants.Generic;

/// <summary>Relates compiled methods to the source.</summary>
internal static class SourceMethods
{
    public static ModuleDefinition Read(string programFolder, string assembly)
    {
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(programFolder);
        return ModuleDefinition.ReadModule(
            Path.Combine(programFolder, $"{assembly}.dll"),
            new ReaderParameters { AssemblyResolver = resolver, InMemory = true, ReadSymbols = true });
    }

    /// <summary>Whether the method has a body that comes from handwritten source.</summary>
    public static bool IsWritten(MethodDefinition method) => method.HasBody && !IsGenerated(method);

    // The compiler names an async method's state machine, and a lambda's method, after the source method.
    public static string NameOf(MethodDefinition method)
    {
        string name = method.Name == "MoveNext" ? method.DeclaringType.Name : method.Name;
        return name.StartsWith('<') && name.IndexOf('>', StringComparison.Ordinal) is > 1 and int end ? name[..end].TrimStart('<') : name;
    }

    /// <summary>The type and the method, as the source names them.</summary>
    public static string FullNameOf(MethodDefinition method) => $"{OuterOf(method.DeclaringType).Name}.{NameOf(method)}";

    public static IEnumerable<TypeDefinition> WithNested(TypeDefinition type) => [type, .. type.NestedTypes.SelectMany(WithNested)];

    private static TypeDefinition OuterOf(TypeDefinition type) =>
        type.DeclaringType is { } outer && type.Name.StartsWith('<') ? OuterOf(outer) : type;

    private static bool IsGenerated(MethodDefinition method) =>
        IsGeneratedCode(method)
        || IsInGeneratedCode(method.DeclaringType)
        || (method.Name != "MoveNext" && !method.Name.StartsWith('<')
        && method.CustomAttributes.Any(static attribute => attribute.AttributeType.Name == "CompilerGeneratedAttribute"));

    private static bool IsInGeneratedCode(TypeDefinition? type) =>
        type is not null && (IsGeneratedCode(type) || IsInGeneratedCode(type.DeclaringType));

    private static bool IsGeneratedCode(ICustomAttributeProvider code) =>
        code.CustomAttributes.Any(static attribute => attribute.AttributeType.Name == "GeneratedCodeAttribute");
}
