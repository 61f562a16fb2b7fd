using System.Reflection;

namespace Fundamentals.Exercises;

/// <summary>Maps between exercises and their names in a notebook, such as <c>Chapter07.VotingRule</c>.</summary>
/// <remarks>A lookup initializes only one chapter, because building all test cases is slow in a browser.</remarks>
internal static class ExerciseNames
{
    /// <summary>Returns the exercise with a name, or null if there is none.</summary>
    public static Exercise? Find(string chapter, string property) =>
        PropertiesOf(chapter).FirstOrDefault(candidate => candidate.Name == property)?.GetValue(null) as Exercise;

    /// <summary>Returns the chapters' exercise with a title, in any case, or null. It initializes every chapter.</summary>
    public static Exercise? WithTitle(string title) => Enumerable.Range(0, 100)
        .SelectMany(number => PropertiesOf($"Chapter{number:00}"))
        .Select(property => (Exercise)property.GetValue(null)!)
        .FirstOrDefault(exercise => exercise.Title.Equals(title, StringComparison.OrdinalIgnoreCase));

    /// <summary>Returns an exercise's name, or null if no chapter has it.</summary>
    public static string? Of(Exercise exercise)
    {
        var number = exercise.Id.Split('.')[0];
        var chapter = number.StartsWith('C') ? $"Challenge{number[1..]}" : $"Chapter{number.PadLeft(2, '0')}";
        return PropertiesOf(chapter)
            .Where(property => property.GetValue(null) == exercise)
            .Select(property => $"{chapter}.{property.Name}")
            .FirstOrDefault();
    }

    private static IEnumerable<PropertyInfo> PropertiesOf(string chapter) =>
        typeof(Exercise).Assembly.GetType($"{typeof(Exercise).Namespace}.{chapter}")
            ?.GetProperties(BindingFlags.Public | BindingFlags.Static)
            .Where(property => property.PropertyType.IsAssignableTo(typeof(Exercise)))
        ?? [];
}
