using System.Globalization;
using Mono.Cecil;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Programs;

namespace SimGraph.Hosting.Suites.Driver.Results;

/// <summary>Puts what reflection can see of a declaration into a text, without tokens and other positions.</summary>
internal static class DeclarationText
{
    // A build puts its commit or its number into the versions of an assembly, so those are left out.
    public static IEnumerable<NamedInput> Of(ModuleDefinition module)
    {
        IEnumerable<string> references =
            module.AssemblyReferences.Select(static used => used.Name).Where(static name => !IsOfFramework(name));
        IEnumerable<CustomAttribute> attributes = module.Assembly.CustomAttributes.Concat(module.CustomAttributes);
        return
        [
            new($"a reference of {module.Name}", string.Join(' ', references.Order(StringComparer.Ordinal))),
            .. from attribute in attributes
               where !IsVersion(attribute)
               select new NamedInput($"the {attribute.AttributeType.Name} of {module.Name}", Of(attribute)),
            .. from resource in module.Resources.OfType<EmbeddedResource>()
               select new NamedInput($"the resource {resource.Name}", ContentCache.KeyOf(resource.GetResourceData())),
        ];
    }

    /// <summary>Leaves out its methods.</summary>
    public static IEnumerable<string> Of(TypeDefinition type) =>
    [
        $"{type.FullName} {type.Attributes:D} {type.BaseType} {type.ClassSize} {type.PackingSize}",
        $"{AttributesOf(type)} {ConstraintsOf(type)}",
        .. type.Interfaces.Select(static one => one.InterfaceType.FullName),
        .. type.Fields.Select(static one => $"{one.FullName} {one.Attributes:D} {one.Offset} {ConstantOf(one)} {AttributesOf(one)}"),
        .. type.Properties.Select(static one => $"{one.FullName} {AttributesOf(one)}"),
        .. type.Events.Select(static one => $"{one.FullName} {AttributesOf(one)}"),
    ];

    public static string Of(MethodDefinition method) => string.Join(' ', (string[])
    [
        MethodNumber.StableNameOf(method),
        $"{method.Attributes:D} {method.ImplAttributes:D} {method.PInvokeInfo?.Module} {method.PInvokeInfo?.EntryPoint}",
        $"{AttributesOf(method)} {AttributesOf(method.MethodReturnType)} {ConstraintsOf(method)}",
        .. method.Overrides.Select(static one => one.FullName),
        .. method.Parameters.Select(static one => $"{one.Name} {one.Attributes:D} {ConstantOf(one)} {AttributesOf(one)}"),
    ]);

    /// <summary>Whether it has other attributes than those that the compiler adds.</summary>
    public static bool HasOwnAttributes(MethodDefinition method) =>
        method.CustomAttributes.Any(static one =>
            one.AttributeType.Namespace is not ("System.Runtime.CompilerServices" or "System.Diagnostics"));

    private static bool IsOfFramework(string assembly) => assembly.Split('.')[0] is "System" or "Microsoft";

    private static bool IsVersion(CustomAttribute attribute) =>
        attribute.AttributeType.Name is "AssemblyInformationalVersionAttribute" or "AssemblyFileVersionAttribute";

    private static string Of(CustomAttribute attribute) =>
        $"{attribute.Constructor.FullName} {VersionlessNames.RemoveFromAttribute(attribute.GetBlob())}";

    // The attribute of a state machine has a position, and the body of its method names the same type.
    private static string AttributesOf(ICustomAttributeProvider owner) => string.Join(
        ' ', owner.CustomAttributes.Where(static one => !NamesStateMachine(one.AttributeType)).Select(Of));

    private static bool NamesStateMachine(TypeReference attribute) =>
        attribute.Namespace == "System.Runtime.CompilerServices"
            && attribute.Name.EndsWith("StateMachineAttribute", StringComparison.Ordinal);

    private static string ConstantOf(IConstantProvider owner) =>
        owner.Constant is { } value ? $"={Convert.ToString(value, CultureInfo.InvariantCulture)}" : string.Empty;

    private static string ConstraintsOf(IGenericParameterProvider owner) => string.Join(' ', owner.GenericParameters.Select(
        static one => $"{one.Attributes:D}:{string.Join(',', one.Constraints.Select(static limit => limit.ConstraintType))}"));
}
