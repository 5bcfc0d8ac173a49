using System.Reflection;
using SimGraph.Hosting.Suites.Model;
using Xunit.Abstractions;

namespace SimGraph.TestRunner.XunitV2;

/// <summary>Shows a discoverer only the methods of a run. Discovering their whole classes would cost more than running them.</summary>
internal sealed class SelectedAssembly(IReflectionAssemblyInfo inner, IReadOnlyList<TestMethod> tests) : IReflectionAssemblyInfo
{
    public Assembly Assembly => inner.Assembly;

    public string AssemblyPath => inner.AssemblyPath;

    public string Name => inner.Name;

    public IEnumerable<IAttributeInfo> GetCustomAttributes(string assemblyQualifiedAttributeTypeName) =>
        inner.GetCustomAttributes(assemblyQualifiedAttributeTypeName);

    public IEnumerable<ITypeInfo> GetTypes(bool includePrivateTypes) => inner.GetTypes(includePrivateTypes);

    public ITypeInfo? GetType(string typeName) => inner.GetType(typeName) is IReflectionTypeInfo type
        ? new SelectedType(type, [.. tests.Where(test => test.Class == typeName).Select(static test => test.Method)]) : null;
}
