using System.Reflection;
using System.Reflection.Emit;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>Emits assemblies like those that users pass to <c>--assembly</c>.</summary>
internal static class UserAssembly
{
    /// <summary>Writes an assembly with one scenario for each class name.</summary>
    /// <returns>The path of the assembly.</returns>
    public static string Write(string folder, params string[] scenarios) => Write(folder, "My.Tests", version: null, scenarios);

    /// <summary>Writes an assembly whose class Mine has the <see cref="UserTests"/>, and what another process needs to load it.</summary>
    public static string WriteTests(string folder, params string[] scenarios) => WriteTests<UserTests>(folder, scenarios);

    public static string WriteTests<TTests>(string folder, params string[] scenarios)
    {
        var assembly = new PersistedAssemblyBuilder(new AssemblyName("My.Tests"), typeof(object).Assembly);
        ModuleBuilder module = assembly.DefineDynamicModule("My.Tests");
        DefineScenarios(module, scenarios);
        TypeBuilder type = module.DefineType("Mine", TypeAttributes.Public, typeof(TTests));
        ILGenerator code =
            type.DefineConstructor(MethodAttributes.Public, CallingConventions.Standard, [typeof(ITestOutputHelper)]).GetILGenerator();
        code.Emit(OpCodes.Ldarg_0);
        code.Emit(OpCodes.Ldarg_1);
        code.Emit(OpCodes.Call, typeof(TTests).GetConstructors(BindingFlags.NonPublic | BindingFlags.Instance)[0]);
        code.Emit(OpCodes.Ret);
        type.CreateType();

        // Under Wine, the search pattern xunit.v3.*.dll finds nothing.
        IEnumerable<string> xunit = Directory.GetFiles(AppContext.BaseDirectory)
            .Where(static file => Path.GetFileName(file).Split('.') is ["xunit", "v3", .., "dll"]);
        foreach (string file in xunit.Append(typeof(UserTests).Assembly.Location))
        {
            File.Copy(file, Path.Combine(folder, Path.GetFileName(file)));
        }

        string path = Path.Combine(folder, "My.Tests.dll");
        assembly.Save(path);
        return path;
    }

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

        DefineScenarios(assembly.DefineDynamicModule(name), scenarios);
        string path = Path.Combine(folder, $"{name}.dll");
        assembly.Save(path);
        return path;
    }

    private static void DefineScenarios(ModuleBuilder module, string[] scenarios)
    {
        foreach (string scenario in scenarios)
        {
            TypeBuilder type = module.DefineType(scenario, TypeAttributes.Public | TypeAttributes.Sealed, typeof(UserScenario));
            type.DefineDefaultConstructor(MethodAttributes.Public);
            type.CreateType();
        }
    }
}
