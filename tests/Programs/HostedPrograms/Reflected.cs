using System.Reflection;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;

namespace SimGraph.HostedPrograms;

/// <summary>Prints what reflection shows of assemblies, with one line for each type. The order of members counts too.</summary>
internal static class Reflected
{
    private const BindingFlags Declared =
        BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static | BindingFlags.Instance | BindingFlags.DeclaredOnly;

    public static int Print(string[] files)
    {
        foreach (Assembly assembly in files.Select(static file => Assembly.LoadFrom(Path.Combine(AppContext.BaseDirectory, file))))
        {
            Console.WriteLine($"{assembly} {assembly.ManifestModule.ModuleVersionId} {Digest(assembly.GetManifestResourceNames())}");
            Console.WriteLine($"references {string.Join(' ', assembly.GetReferencedAssemblies().Select(static name => name.Name))}");
            Console.WriteLine($"attributes {Digest([Try(() => Describe(assembly.CustomAttributes))])}");
            Type[] types = TypesOf(assembly);
            Console.WriteLine($"order of types {Digest(types.Select(static type => type.Name))}");
            foreach (Type type in types.OrderBy(static type => type.FullName, StringComparer.Ordinal))
            {
                Console.WriteLine($"{type} {Try(() => DigestsOf(type))}");
            }
        }

        return 0;
    }

    private static Type[] TypesOf(Assembly assembly)
    {
        try
        {
            return assembly.GetTypes();
        }
        catch (ReflectionTypeLoadException incomplete)
        {
            return [.. incomplete.Types.OfType<Type>()];
        }
    }

    private static string DigestsOf(Type type) => string.Join(
        ' ',
        type.GetMembers(Declared).Prepend(type).GroupBy(static member => member.MemberType, static member => Try(() => Describe(member)))
            .Select(static kind => $"{kind.Key}={Digest(kind)}"));

    private static string Describe(MemberInfo member) => $"{member} {Describe(member.CustomAttributes)} " + member switch
    {
        Type type => $"{type.Attributes} {type.BaseType} {string.Join<Type>(' ', type.GetInterfaces())} {type.TypeInitializer}",
        FieldInfo field => $"{field.Attributes} {(field.IsLiteral ? field.GetRawConstantValue() : null)}",

        // A known difference: a P/Invoke appears as an ordinary method.
        MethodBase method => $"{method.Attributes & ~MethodAttributes.PinvokeImpl} "
            + $"{method.MethodImplementationFlags & ~MethodImplAttributes.PreserveSig} "
            + string.Concat(method.GetParameters().Select(static one => $"{one} {one.RawDefaultValue} {Describe(one.CustomAttributes)}")),
        _ => string.Empty,
    };

    private static string Describe(IEnumerable<CustomAttributeData> attributes) => string.Concat(
        attributes.Where(static one => one.AttributeType.Name is not (nameof(DllImportAttribute) or nameof(PreserveSigAttribute))));

    private static string Digest(IEnumerable<string> lines) =>
        Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines))), 0, 4);

    private static string Try(Func<string> describe)
    {
        try
        {
            return describe();
        }
        catch (Exception exception) when (exception is IOException or TypeLoadException)
        {
            return "needs a missing assembly";
        }
    }
}
