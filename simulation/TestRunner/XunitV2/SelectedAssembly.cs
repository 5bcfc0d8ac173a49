using System.Reflection;
using SimGraph.Hosting.Model.Suites;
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

    private sealed class SelectedType(IReflectionTypeInfo inner, HashSet<string> methods) : IReflectionTypeInfo
    {
        public Type Type => inner.Type;

        public IAssemblyInfo Assembly => inner.Assembly;

        public ITypeInfo BaseType => inner.BaseType;

        public IEnumerable<ITypeInfo> Interfaces => inner.Interfaces;

        public bool IsAbstract => inner.IsAbstract;

        public bool IsGenericParameter => inner.IsGenericParameter;

        public bool IsGenericType => inner.IsGenericType;

        public bool IsSealed => inner.IsSealed;

        public bool IsValueType => inner.IsValueType;

        public string Name => inner.Name;

        public IEnumerable<IAttributeInfo> GetCustomAttributes(string assemblyQualifiedAttributeTypeName) =>
            inner.GetCustomAttributes(assemblyQualifiedAttributeTypeName);

        public IEnumerable<ITypeInfo> GetGenericArguments() => inner.GetGenericArguments();

        public IMethodInfo GetMethod(string methodName, bool includePrivateMethod) => inner.GetMethod(methodName, includePrivateMethod);

        public IEnumerable<IMethodInfo> GetMethods(bool includePrivateMethods) =>
            inner.GetMethods(includePrivateMethods).Where(method => methods.Contains(method.Name));

        public override string? ToString() => inner.ToString();
    }
}
