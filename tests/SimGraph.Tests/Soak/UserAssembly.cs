using System.Reflection;
using System.Reflection.Emit;

namespace SimGraph.Tests.Soak;

/// <summary>Emits assemblies like those that users pass to <c>--assembly</c>.</summary>
internal static class UserAssembly
{
    /// <summary>Writes an assembly with one scenario for each class name.</summary>
    /// <returns>The path of the assembly.</returns>
    public static string Write(string folder, params string[] scenarios) => Write(folder, "My.Tests", version: null, scenarios);

    /// <summary>Writes a stand-in simulator assembly, as found next to a user assembly that was built with that version.</summary>
    public static void WriteSimulator(string folder, string version) => Write(folder, "SimGraph.Simulation", version, []);

    private static string Write(string folder, string name, string? version, string[] scenarios)
    {
        var assembly = new PersistedAssemblyBuilder(new AssemblyName(name), typeof(object).Assembly);
        if (version is not null)
        {
            ConstructorInfo attribute = typeof(AssemblyInformationalVersionAttribute).GetConstructor([typeof(string)])!;
            assembly.SetCustomAttribute(new CustomAttributeBuilder(attribute, [version]));
        }

        ModuleBuilder module = assembly.DefineDynamicModule(name);
        foreach (string scenario in scenarios)
        {
            TypeBuilder type = module.DefineType(scenario, TypeAttributes.Public | TypeAttributes.Sealed, typeof(UserScenario));
            type.DefineDefaultConstructor(MethodAttributes.Public);
            type.CreateType();
        }

        string path = Path.Combine(folder, $"{name}.dll");
        assembly.Save(path);
        return path;
    }
}
